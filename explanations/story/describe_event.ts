/** The raw data of a step, behind its sentence. It is the same for all protocols, and omits nothing. */
import { nameNode } from "@/engine/counterexamples/name_node.ts";
import type { NodeId, Trace, TraceEffect, TraceEvent } from "@/engine/types.ts";
import { runsProgram } from "@/engine/world/provided_code.ts";
import { listRawCalls } from "../calls/list_raw_calls.ts";
import { formatData } from "../format_trace_data.ts";
import { isInstruction } from "../state/scripted_peers.ts";
import { readLink } from "./indexed_run.ts";

/** A short text, followed by data. Either may be empty. */
export interface Phrase {
  readonly text: string;
  readonly data: string;
}

export interface EventDescription {
  /** What happened to the node. */
  readonly action: Phrase;
  /** What the node did, in order. */
  readonly effects: readonly Phrase[];
}

/** Other nodes are named by their roles in `trace`, if it has any. */
export function describeEventFully(
  event: TraceEvent,
  trace: Pick<Trace, "roles" | "provided">,
): EventDescription {
  const { kind, payload, types, threw, torn, prevented = [] } = event;
  const name = (id: NodeId = "") => nameNode(trace, id);
  const describe = (effects: readonly TraceEffect[]) =>
    mergeEqualSends(effects.map((effect) => ({ ...effect, to: name(effect.to) }))).map(
      describeEffect,
    );
  // The effects show what an instruction of the test means.
  const isScripted = isInstruction(event) && !runsProgram(trace.provided?.[event.node ?? ""]);
  const hasData = kind !== "skew" && kind !== "settle" && !isScripted;
  return {
    action: {
      text: isScripted ? "is played by the test" : describeAction(event, name),
      data: hasData ? formatData(payload, types) : "",
    },
    effects: [
      ...listRawCalls(event),
      ...describe(event.effects),
      ...threw === undefined ? [] : [{ text: "fails with", data: threw }],
      ...torn ? [{ text: "crashes during this step", data: "" }] : [],
      ...describe(prevented).map(({ text, data }) => ({ text: `never ${text}`, data })),
    ],
  };
}

/** Returns whether a timer has a number instead of a name, as the timers of scripted peers do. */
export function isNumberedTimer(timer: unknown): boolean {
  return /^\d+$/.test(String(timer));
}

function describeAction(
  { kind, message, from, payload }: TraceEvent,
  name: (id?: NodeId) => string,
): string {
  const link = `a message from ${name(readLink(message).from)} to ${name(readLink(message).to)}`;
  const duration = typeof payload === "number" ? `${payload} ms` : "";
  return {
    start: "starts",
    command: "gets the command",
    deliver: `receives from ${name(from)}`,
    drop: `${link} is lost`,
    duplicate: `${link} is duplicated`,
    fire: "handles its timer",
    crash: "crashes",
    restart: "restarts",
    pause: "is paused",
    resume: "resumes",
    cut: "links are cut",
    heal: "links are restored",
    skew: `sees its clock jump by ${duration}`,
    settle: `no new faults for ${duration}`,
  }[kind];
}

/** Merges effects that send the same message to several nodes into one. */
function mergeEqualSends(effects: readonly TraceEffect[]): TraceEffect[] {
  const merged: TraceEffect[] = [];
  for (const effect of effects) {
    const last = merged.at(-1);
    const isSameMessage = effect.kind === "send" && last?.kind === "send" &&
      JSON.stringify(effect.payload) === JSON.stringify(last.payload);
    if (isSameMessage) merged[merged.length - 1] = { ...last, to: `${last.to}, ${effect.to}` };
    else merged.push(effect);
  }
  return merged;
}

function describeEffect({ kind, to, name, payload, types }: TraceEffect): Phrase {
  const delay = typeof payload === "number" ? ` to ${Math.round(payload)} ms` : "";
  const text = {
    send: `sends to ${to}`,
    setTimer: `sets the timer ${name}${delay}`,
    clearTimer: `clears the timer ${name}`,
    save: `saves ${name}`,
    write: `writes ${name}`,
    sync: "syncs its disk",
    apply: `applies at index ${name}`,
    reply: `answers command ${name}`,
    note: `notes ${name}`,
  }[kind];
  // The exercise's code writes notes too. Python's readers expect their own spelling of its names.
  const isProvided = kind === "note" && types !== undefined && !types.hasOwnNames;
  const data = formatData(payload, isProvided ? { ...types, isProvided } : types);
  return { text, data: kind === "setTimer" ? "" : data };
}
