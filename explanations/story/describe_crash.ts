import { nameNode } from "@/engine/counterexamples/name_node.ts";
import type { Trace, TraceEffect, TraceEvent } from "@/engine/types.ts";

/** Describes a crash inside a handler by what it prevented: "crashes before it can save orders". */
export function describeCrash(event: TraceEvent, trace: Pick<Trace, "roles">): string {
  // Older traces and those of the reference program do not say what was prevented.
  if (event.prevented === undefined) return "crashes during this step";
  const texts = new Set(listPrevented(event).map((effect) => describePrevented(effect, trace)));
  const crash = texts.size === 0
    ? "crashes at the end of this step"
    : `crashes before it can ${new Intl.ListFormat("en-US").format(texts)}`;
  if (!hasUnsyncedWrite(event)) return crash;
  return event.keepsCache
    ? `${crash}. Its unsynced writes survive`
    : `${crash}. The power fails, so its unsynced writes are lost`;
}

/** Returns the effects that a crash prevented, without notes, which change nothing. */
export function listPrevented({ prevented = [] }: TraceEvent): TraceEffect[] {
  return prevented.filter(({ kind }) => kind !== "note");
}

function describePrevented(effect: TraceEffect, trace: Pick<Trace, "roles">): string {
  const { kind, name, to = "", payload, types } = effect;
  switch (kind) {
    case "send": {
      const type = types?.kind === "instance" ? types.name : Object(payload).type;
      return `send ${typeof type === "string" ? `${type} ` : ""}to ${nameNode(trace, to)}`;
    }
    case "setTimer":
      return `set the timer ${name}`;
    case "clearTimer":
      return `clear the timer ${name}`;
    case "sync":
      return "sync its disk";
    case "apply":
      return isOrder(payload) ? `charge order ${payload.number}` : `apply index ${name}`;
    case "reply":
      return `answer command ${name}`;
    default:
      return `${kind} ${name}`;
  }
}

function hasUnsyncedWrite({ effects }: TraceEvent): boolean {
  return effects.findLast(({ kind }) => ["write", "save", "sync"].includes(kind))?.kind === "write";
}

/** Returns whether data is a customer's order, which a bank charges by applying it. */
export function isOrder(data: unknown): data is { readonly number: unknown } {
  return Object(data).cents !== undefined && Object(data).number !== undefined;
}
