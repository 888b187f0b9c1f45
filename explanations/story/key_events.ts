import { isFaultOrRepair } from "@/engine/counterexamples/fold_events.ts";
import { listKeptSteps } from "@/engine/counterexamples/kept_steps.ts";
import type { Counterexample, TraceEvent } from "@/engine/types.ts";

/** Maximum number of events of a run that the diagram shows completely at first. */
export const UNFOLDED_EVENTS_MAX = 12;
/**
 * Minimum number of causes that explain a failure. A failure because something never happened has
 * only one cause, so the diagram shows other events instead.
 */
const CAUSES_MIN = 3;

/**
 * Returns the rows of the events that explain a run: the named steps, the faults and the causes of the
 * failure or, if nothing failed, the events that changed something.
 */
export function findKeyEvents(counterexample: Counterexample, message?: string): Set<number> {
  const { trace: { events, slug }, slice, culprit } = counterexample;
  // A learner's monitor watches all nodes, so any event can cause its mistake.
  const isMonitorFailure = culprit > 0 && slug.startsWith("judge-");
  if (events.length <= UNFOLDED_EVENTS_MAX || isMonitorFailure) return new Set(events.keys());
  const causes = new Set(slice);
  const kept = culprit > 0 ? listKeptSteps(counterexample, message) : new Set();
  const isKeyEvent = slice.length >= CAUSES_MIN
    ? ({ step }: TraceEvent) => causes.has(step)
    : createRepetitionFilter();
  return new Set(
    events.flatMap((event, row) =>
      isKeyEvent(event) || kept.has(event.step) || (culprit > 0 && isFaultOrRepair(event))
        ? [row]
        : []
    ),
  );
}

/**
 * Maximum number of changes of a field that make an event worth showing. Fields that change more
 * often are counters or times.
 */
const CHANGES_PER_FIELD_MAX = 12;

/**
 * Returns a filter that omits repetitions: of many heartbeats to a node, for example, it accepts
 * the first. It has a state, so each run needs its own.
 */
function createRepetitionFilter(): (event: TraceEvent) => boolean {
  const counts = new Map<string, number>();
  const countOccurrence = (...parts: unknown[]) => {
    const key = parts.join(" ");
    counts.set(key, (counts.get(key) ?? 0) + 1);
    return counts.get(key)!;
  };
  return ({ node, kind, from, message = "", payload, effects, changes, threw, torn }) => {
    const isRoutine = kind === "deliver" || kind === "fire" || kind === "drop";
    if (!isRoutine || threw !== undefined || torn) return true;
    const link = message.split("#")[0];
    const isFirst = countOccurrence(node, kind, from, link, Object(payload).type ?? payload) === 1;
    const isVisible = effects.some((effect) => ["apply", "reply", "note"].includes(effect.kind));
    const newChanges = changes.filter(({ path }) =>
      countOccurrence(node, path) <= CHANGES_PER_FIELD_MAX
    );
    return isFirst || isVisible || newChanges.length > 0;
  };
}
