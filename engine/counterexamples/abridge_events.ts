import type { TraceEvent } from "../types.ts";
import { UNDEFINED_TEXT } from "../world/to_json.ts";
import { type FoldableRun, foldEvents } from "./fold_events.ts";

/** Maximum length of a trace that stays complete, as JSON. */
const COMPLETE_LENGTH_MAX = 200_000;
/** Maximum length of a value that stays complete in an abridged event, as JSON. */
const VALUE_LENGTH_MAX = 200;

/**
 * Returns the events of a counterexample, without the large values of folded events if the trace is
 * long. A node that saves its whole state in each round would otherwise fill megabytes. The last
 * value that a fold writes under a key stays, so the disk is right in all rows that are shown.
 */
export function abridgeEvents(
  counterexample: FoldableRun,
  message?: string,
): readonly TraceEvent[] {
  const { events } = counterexample.trace;
  if (JSON.stringify(events).length <= COMPLETE_LENGTH_MAX) return events;
  return foldEvents(counterexample, message).flatMap((row) => {
    if (row.kind !== "fold") return [row];
    const lastWriters = new Map(
      row.events.flatMap((event) =>
        event.effects.filter(({ kind }) => kind === "save" || kind === "write")
          .map(({ name }) => [`${event.node} ${name}`, event] as const)
      ),
    );
    const keptEvents = new Set(lastWriters.values());
    return row.events.map((event) => keptEvents.has(event) ? event : abridgeEvent(event));
  });
}

/**
 * Returns whether two events are the same, apart from values that either has lost by abridging, and
 * from details that older traces lack.
 */
export function isSameEvent(one: TraceEvent, other: TraceEvent | undefined): boolean {
  if (other === undefined) return false;
  const [oneText, otherText] = [formatEssentials(one), formatEssentials(other)];
  return oneText === otherText || oneText === formatEssentials(abridgeEvent(other)) ||
    otherText === formatEssentials(abridgeEvent(one));
}

/**
 * Older traces do not describe a crash inside a handler, have null for undefined, list other changes
 * of fields, and have no types.
 */
function formatEssentials(event: TraceEvent): string {
  const essentials = {
    ...event,
    prevented: undefined,
    keepsCache: undefined,
    changes: undefined,
    types: undefined,
    fieldTypes: undefined,
    effects: event.effects.map((effect) => ({ ...effect, types: undefined })),
  };
  return JSON.stringify(essentials, (_key, value) => value === UNDEFINED_TEXT ? null : value);
}

function abridgeEvent(event: TraceEvent): TraceEvent {
  const abridgedMessage = event.message === undefined ? event : abridgePayload(event);
  return { ...abridgedMessage, effects: event.effects.map(abridgePayload) };
}

/** Replaces the lists and objects in a large payload by "…". Keeps fields such as a type. */
function abridgePayload<Owner extends { readonly payload?: unknown }>(owner: Owner): Owner {
  const { payload } = owner;
  if (!isContainer(payload) || JSON.stringify(payload).length <= VALUE_LENGTH_MAX) return owner;
  if (Array.isArray(payload)) return { ...owner, payload: ["…"] };
  const fields = Object.entries(payload).map((
    [key, part],
  ) => [key, isContainer(part) ? "…" : part]);
  return { ...owner, payload: Object.fromEntries(fields) };
}

function isContainer(value: unknown): value is object {
  return typeof value === "object" && value !== null;
}
