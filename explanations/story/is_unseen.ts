import type { TraceEvent } from "@/engine/types.ts";
import { isWrapperMessage, isWrapperTimer } from "@/engine/world/provided_code.ts";
import type { IndexedRun } from "./indexed_run.ts";

/**
 * Returns whether the learner's code has no part in a step: only the provided Raft under it works, or
 * the system that it watches does something that is no event for it.
 */
export function isUnseen(event: TraceEvent, run: IndexedRun): boolean {
  const { node, kind, effects, changes, calls, threw, torn } = event;
  if ((kind !== "deliver" && kind !== "fire") || torn || threw !== undefined) return false;
  // Older traces list no calls.
  if (run.isWatched) return !calls?.length && run.events.some((each) => each.calls);
  if (!isProvidedTraffic(event, run) || run.vocabulary.change?.(event)) return false;
  const code = run.findProvided(node);
  return !changes.some(({ path }) => path.startsWith(`${code?.field}.`)) &&
    effects.every(({ kind, to, payload }) =>
      to ? isWrapperMessage(code, to, payload) : !["apply", "reply", "note"].includes(kind)
    );
}

/** Returns whether a message or timer is meant for the exercise's code around the learner's object. */
export function isProvidedTraffic(event: TraceEvent, run: IndexedRun): boolean {
  const { node, kind, from = "", payload } = event;
  const code = run.findProvided(node);
  if (kind === "fire") return typeof payload === "string" && isWrapperTimer(code, payload);
  return kind === "deliver" && code?.types !== undefined && isWrapperMessage(code, from, payload);
}
