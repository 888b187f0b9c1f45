import type { DataTypes, TraceEffect, TraceEvent } from "../types.ts";
import { countParts, CUT, listKeys, PARTS_MAX, UNDEFINED_TEXT } from "../world/to_json.ts";
import { type FoldableRun, foldEvents, type TraceRow } from "./fold_events.ts";
import { splitMessage } from "./message_type.ts";

/** Maximum length of a trace that stays complete, as JSON. */
const COMPLETE_LENGTH_MAX = 200_000;
/** Maximum length of a trace that keeps its small values, as JSON without the large ones. */
const DETAILED_LENGTH_MAX = 500_000;
/** Maximum length of a small value, as JSON. */
const VALUE_LENGTH_MAX = 200;

/**
 * Returns the events of a counterexample. If the trace is long, its folded events lose their large
 * values: a node that saves its whole state in each round would otherwise fill megabytes. Thousands
 * of small values do so too, so if the trace is still long, they also lose the contents of their
 * messages, and most changes of fields.
 *
 * The last value that a fold gives to a field or a key of the disk stays, so the state of the nodes
 * is right in all rows that are shown.
 */
export function abridgeEvents(
  counterexample: FoldableRun,
  message?: string,
): readonly TraceEvent[] {
  const { events } = counterexample.trace;
  if (JSON.stringify(events).length <= COMPLETE_LENGTH_MAX) return events;
  const rows = foldEvents(counterexample, message);
  const detailed = mapFolds(rows, (folded) => abridgePayloads(folded, omitLargeValues));
  if (JSON.stringify(detailed).length <= DETAILED_LENGTH_MAX) return detailed;
  // The arrow that ends in a row gets its label from the step that sent the message.
  const causes = new Set(rows.flatMap((row) => row.kind === "fold" ? [] : row.causes));
  const abridge = (event: TraceEvent) =>
    causes.has(event.step) ? omitLargeValues(event) : omitMessages(event);
  return mapFolds(
    rows,
    (folded) => postponeFieldTypes(omitOverwrittenChanges(abridgePayloads(folded, abridge))),
  );
}

/** Returns whether a value in a trace stands for one that was left out. */
export function isOmitted(value: unknown): boolean {
  return Array.isArray(value) ? value.length === 1 && value[0] === CUT : value === CUT;
}

/**
 * Returns whether two events are the same, apart from values that either has lost by abridging, and
 * from details that older traces lack.
 */
export function isSameEvent(one: TraceEvent, other: TraceEvent | undefined): boolean {
  if (other === undefined) return false;
  const [oneText, otherText] = [formatEssentials(one), formatEssentials(other)];
  return oneText === otherText ||
    [omitLargeValues, omitMessages].some((abridge) =>
      oneText === formatEssentials(abridge(other)) || otherText === formatEssentials(abridge(one))
    );
}

/**
 * Older traces do not describe a crash inside a handler, have null for undefined, list other changes
 * of fields, keep other parts of long values, and have neither types nor calls.
 */
function formatEssentials(event: TraceEvent): string {
  const essentials = {
    ...event,
    prevented: undefined,
    keepsCache: undefined,
    changes: undefined,
    types: undefined,
    fieldTypes: undefined,
    calls: undefined,
    checkCalls: undefined,
    effects: event.effects.map((effect) => ({ ...effect, types: undefined })),
  };
  return JSON.stringify(essentials, (key, value) => {
    const isCut = key !== "effects" && isContainer(value) && countParts(value) > PARTS_MAX;
    if (isCut) return countParts(value);
    return value === UNDEFINED_TEXT ? null : value;
  });
}

function mapFolds(
  rows: readonly TraceRow[],
  change: (folded: readonly TraceEvent[]) => TraceEvent[],
): TraceEvent[] {
  return rows.flatMap((row) => row.kind === "fold" ? change(row.events) : [row]);
}

/** Abridges the events of a fold, except for the last one that writes each key of a disk. */
function abridgePayloads(
  events: readonly TraceEvent[],
  abridge: (event: TraceEvent) => TraceEvent,
): TraceEvent[] {
  const lastWriters = new Map(
    events.flatMap((event) =>
      event.effects.filter(({ kind }) => kind === "save" || kind === "write")
        .map(({ name }) => [`${event.node} ${name}`, event] as const)
    ),
  );
  const keptEvents = new Set(lastWriters.values());
  return events.map((event) => keptEvents.has(event) ? event : abridge(event));
}

/**
 * Keeps only the first and the last change of each field in a fold. The first one sets the field to
 * "…", so that the steps in between do not show an outdated value.
 */
function omitOverwrittenChanges(events: readonly TraceEvent[]): TraceEvent[] {
  const lastSteps = new Map<string, number>(
    events.flatMap(({ node, step, changes }) =>
      changes.map(({ path }) => [`${node} ${path}`, step] as const)
    ),
  );
  const omittedFields = new Set<string>();
  return events.map((event) => ({
    ...event,
    changes: event.changes.flatMap((change) => {
      const field = `${event.node} ${change.path}`;
      const resizesList = listKeys(change).at(-1) === CUT;
      if (resizesList || lastSteps.get(field) === event.step) return [change];
      if (omittedFields.has(field)) return [];
      omittedFields.add(field);
      const { path, keys, before } = change;
      return [{ path, ...keys && { keys }, before, after: CUT }];
    }),
  }));
}

/** Moves the types of a node's fields to its next change, or else to its last event in the fold. */
function postponeFieldTypes(events: readonly TraceEvent[]): TraceEvent[] {
  const lastSteps = new Map(events.map(({ node, step }) => [node, step]));
  const postponed = new Map<TraceEvent["node"], DataTypes | undefined>();
  return events.map(({ fieldTypes: ownTypes, ...event }) => {
    const fieldTypes = ownTypes ?? postponed.get(event.node);
    const isNeeded = event.changes.length > 0 || lastSteps.get(event.node) === event.step;
    postponed.set(event.node, isNeeded ? undefined : fieldTypes);
    return isNeeded && fieldTypes ? { ...event, fieldTypes } : event;
  });
}

function omitLargeValues(event: TraceEvent): TraceEvent {
  const abridgedMessage = event.message === undefined ? event : abridgePayload(event);
  return { ...abridgedMessage, effects: event.effects.map(abridgePayload) };
}

/** Omits large values, and the contents of all messages. */
function omitMessages(event: TraceEvent): TraceEvent {
  const abridgedMessage = event.message === undefined ? event : omitContent(event);
  const effects = event.effects.map((effect) =>
    effect.kind === "send" ? omitContent(effect) : abridgePayload(effect)
  );
  return { ...abridgedMessage, effects };
}

/** Replaces the lists and objects in a large payload by "…". Keeps fields such as a type. */
function abridgePayload<Owner extends TraceEvent | TraceEffect>(owner: Owner): Owner {
  const { payload } = owner;
  if (!isContainer(payload) || JSON.stringify(payload).length <= VALUE_LENGTH_MAX) return owner;
  if (Array.isArray(payload)) return { ...owner, payload: [CUT] };
  const fields = Object.entries(payload).map((
    [key, part],
  ) => [key, isContainer(part) ? CUT : part]);
  return { ...owner, payload: Object.fromEntries(fields) };
}

/** Replaces everything in a message by "…", except for its type, which decides how events fold. */
function omitContent<Owner extends TraceEvent | TraceEffect>(owner: Owner): Owner {
  const { payload, types } = owner;
  if (!isContainer(payload)) return owner;
  const content = Object(splitMessage(payload).content);
  if (Object.keys(content).length === 0) return owner;
  const typeFields = Object.entries(payload).filter(([key]) => !Object.hasOwn(content, key));
  return {
    ...owner,
    payload: Array.isArray(payload) ? [CUT] : { ...Object.fromEntries(typeFields), [CUT]: CUT },
    ...types && { types: {} },
  };
}

function isContainer(value: unknown): value is object {
  return typeof value === "object" && value !== null;
}
