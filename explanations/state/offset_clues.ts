/** Compares a log's entries with the indices in messages, and with their places a step earlier. */
import { countParts } from "@/engine/world/to_json.ts";
import type { NodeView } from "./cluster_state.ts";
import type { LogEvent, LogEvidence } from "./log_evidence.ts";
import {
  isContainer,
  isKeyed,
  listSlots,
  type LogLayout,
  nameItem,
  readPath,
} from "./log_layout.ts";
import type { OffsetClue } from "./log_offset.ts";

export type LogState = Pick<NodeView, "fields" | "isRunning">;

export interface LogSource {
  readonly events: readonly LogEvent[];
  readonly evidence: LogEvidence;
  readonly layout: LogLayout;
  /** The index of the item at place 0, before any snapshot. */
  readonly base: number;
}

interface Content extends Pick<OffsetClue, "expected" | "isEmpty"> {
  /** The places of the entries that have only one index in the run, by their names. */
  readonly places: ReadonlyMap<string, number>;
}

/** Returns a clue for each step in which a running node changes. */
export function listOffsetClues(history: readonly LogState[], source: LogSource): OffsetClue[] {
  const clues: OffsetClue[] = [];
  const names = new Map<unknown, string | undefined>();
  let previous: { collection: unknown; content: Content } | undefined;
  let appliedIndex = 0;
  for (const [step, state] of history.entries()) {
    if (state === history[step - 1]) continue;
    for (const { kind, name } of source.events[step - 1]?.effects ?? []) {
      if (kind === "apply") appliedIndex = Math.max(appliedIndex, Number(name));
    }
    const collection = readPath(state.fields, source.layout.path);
    if (!state.isRunning || !isContainer(collection)) {
      previous = undefined;
      continue;
    }
    const content = collection === previous?.collection
      ? previous.content
      : readContent(collection, source, names);
    const shift = previous && findShift(previous.content, content);
    const { expected, isEmpty } = content;
    clues.push({ step, fields: state.fields, expected, shift, isEmpty, appliedIndex });
    previous = { collection, content };
  }
  return clues;
}

/** @param names a cache of the items' names, since most items stay from step to step. */
function readContent(
  collection: object,
  { layout, base, evidence }: LogSource,
  names: Map<unknown, string | undefined>,
): Content {
  const slots = listSlots(collection, layout);
  const places = new Map<string, number>();
  if (isKeyed(collection, layout)) {
    const isWhole = slots.length > 0 && slots.length === countParts(collection);
    const expected = isWhole ? Math.max(0, slots[0].place + base - 1) : undefined;
    return { places, expected, isEmpty: slots.length === 0 };
  }
  let expected: number | undefined;
  for (const { place, item } of slots.filter(({ place }) => place + base > 0)) {
    if (!names.has(item)) names.set(item, nameItem(item, layout));
    const name = names.get(item);
    if (name === undefined) continue;
    const indices = evidence.entries.get(name);
    if (indices !== undefined && indices.size > 1) continue;
    if (!places.has(name)) places.set(name, place);
    if (indices !== undefined) expected = [...indices][0] - place - base;
  }
  return { places, expected, isEmpty: countParts(collection) + base <= 1 };
}

/** Returns how far the first entry that stays has moved to the front. */
function findShift(before: Content, after: Content): number | undefined {
  for (const [name, place] of after.places) {
    if (before.places.has(name)) return before.places.get(name)! - place;
  }
  return undefined;
}
