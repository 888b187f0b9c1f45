/** Compares a log's entries with the indices in messages, and with their places a step earlier. */
import {
  countParts,
  CUT,
  isContainer,
  isSameData,
  PARTS_MAX,
  readCutCount,
} from "@/engine/world/to_json.ts";
import type { NodeView } from "./cluster_state.ts";
import { type LogEvent, type LogEvidence, nameCommand, NO_COMMAND } from "./log_evidence.ts";
import { isKeyed, listSlots, type LogLayout, nameItem } from "./log_layout.ts";
import { readPart } from "./parts.ts";
import type { OffsetClue } from "./log_offset.ts";

export type LogState = Pick<NodeView, "fields" | "isRunning">;

export interface LogSource {
  readonly events: readonly LogEvent[];
  readonly evidence: LogEvidence;
  readonly layout: LogLayout;
  /** The index of the item at place 0, before any snapshot. */
  readonly base: number;
}

/** An entry that has at most one index in the run's messages. */
interface KnownEntry {
  readonly name: string;
  readonly index?: number;
}

interface Content extends Pick<OffsetClue, "expected" | "isEmpty"> {
  /** The items of a list, from `firstPlace` on. Undefined stands for one that is no known entry. */
  readonly entries: readonly (KnownEntry | undefined)[];
  readonly firstPlace: number;
  /** The first entry of a list that is not cut, known or not. */
  readonly first?: unknown;
}

/** Returns a clue for each step in which a node changes. */
export function listOffsetClues(history: readonly LogState[], source: LogSource): OffsetClue[] {
  const clues: OffsetClue[] = [];
  const cache = new Map<unknown, KnownEntry | undefined>();
  let previous: { collection: unknown; content: Content } | undefined;
  let appliedIndex = 0;
  for (const [step, state] of history.entries()) {
    if (state === history[step - 1]) continue;
    const applies = source.events[step - 1]?.effects.filter(({ kind }) => kind === "apply") ?? [];
    appliedIndex = Math.max(appliedIndex, findLastApplied(applies));
    const collection = readPart(state.fields, source.layout.path);
    if (!isContainer(collection)) {
      previous = undefined;
      continue;
    }
    const content = collection === previous?.collection
      ? previous.content
      : readContent(collection, source, cache);
    const { expected, isEmpty } = content;
    const movement = previous ? findMovement(previous.content, content) : { isReversed: false };
    const dropsApplied = applies.length > 0 &&
      lacksCommand([previous?.collection, collection], applies[0].payload, source.layout);
    const getsEntries = readPart(source.events[step - 1]?.payload, ["entries", "0"]) !== undefined;
    clues.push({
      losesFront: appliedIndex > 0 && !getsEntries && losesFirst(previous?.content, content),
      step,
      fields: state.fields,
      expected,
      isEmpty,
      // The fields of a node that crashes inside a handler are those after the whole handler.
      appliedIndex: Math.max(appliedIndex, findLastApplied(source.events[step - 1]?.prevented)),
      dropsApplied,
      ...movement,
    });
    previous = state.isRunning ? { collection, content } : undefined;
  }
  return clues;
}

/** Returns the highest index that these effects apply, or 0. */
function findLastApplied(effects: LogEvent["effects"] = []): number {
  return effects.filter(({ kind }) => kind === "apply")
    .reduce((last, { name }) => Math.max(last, Number(name)), 0);
}

/** @param cache the entries by their items. Most items stay from step to step. */
function readContent(
  collection: object,
  source: LogSource,
  cache: Map<unknown, KnownEntry | undefined>,
): Content {
  const { layout, base } = source;
  if (isKeyed(collection, layout)) {
    const slots = listSlots(collection, layout);
    const isWhole = slots.length > 0 && slots.length === countParts(collection);
    const expected = isWhole ? Math.max(0, slots[0].place + base - 1) : undefined;
    return { entries: [], firstPlace: 0, expected, isEmpty: slots.length === 0 };
  }
  const list = collection as readonly unknown[];
  const cutCount = readCutCount(list[0]);
  const skippedCount = cutCount > 0 ? 1 : 1 - base;
  const firstPlace = cutCount || skippedCount;
  const entries = list.slice(skippedCount).map((item) => {
    if (!cache.has(item)) cache.set(item, identify(item, source));
    return cache.get(item);
  });
  const last = entries.findLastIndex((entry) => entry?.index !== undefined);
  const expected = last < 0 ? undefined : entries[last]!.index! - (firstPlace + last + base);
  const first = cutCount > 0 ? undefined : list[skippedCount];
  return { entries, firstPlace, first, expected, isEmpty: entries.length === 0 };
}

function identify(item: unknown, { layout, evidence }: LogSource): KnownEntry | undefined {
  const name = nameItem(item, layout);
  if (name === undefined) return undefined;
  const [index, otherIndex] = evidence.entries.get(name) ?? [];
  return otherIndex === undefined ? { name, index } : undefined;
}

function losesFirst(before: Content | undefined, { first, entries }: Content): boolean {
  return isContainer(before?.first) && entries.length < before.entries.length &&
    !isSameData(first, before.first);
}

function lacksCommand(
  collections: readonly unknown[],
  command: unknown,
  layout: LogLayout,
): boolean {
  const name = nameCommand(command);
  const mayHoldIt = (item: unknown) => {
    const stored = nameCommand(readPart(item, layout.commandPath));
    return stored === name || stored.includes(CUT) || readCutCount(item) > 0;
  };
  return name !== NO_COMMAND &&
    !collections.filter(isContainer).some((collection) =>
      Object.values(collection).findLastIndex(mayHoldIt) >= 0
    );
}

function findMovement(before: Content, after: Content): Pick<OffsetClue, "shift" | "isReversed"> {
  const oldNames = before.entries.map((entry) => entry?.name);
  const findOldPlace = (entry?: KnownEntry) => entry ? oldNames.indexOf(entry.name) : -1;
  // Two clients may send the same body.
  const hasOneOldPlace = (entry?: KnownEntry) =>
    findOldPlace(entry) >= 0 && findOldPlace(entry) === oldNames.lastIndexOf(entry!.name);
  const [one, next] = after.entries.slice(-2);
  const isDescending = (one?.index ?? 0) > (next?.index ?? Infinity);
  const isReversed = isDescending && findOldPlace(one) < 0 && findOldPlace(next) < 0;
  const place = after.entries.slice(0, PARTS_MAX).findIndex(hasOneOldPlace);
  if (place < 0) return { isReversed };
  const oldPlace = before.firstPlace + findOldPlace(after.entries[place]);
  return { shift: oldPlace - (after.firstPlace + place), isReversed };
}
