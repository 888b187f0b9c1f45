import { copyData, type Data, formatData, type NodeId } from "@/engine/mod.ts";
import type { HistoryEvent } from "./history.ts";
import type { Program } from "./replica.ts";

/** A receipt at which `merge` did not return the larger count of each replica. */
export interface WrongMerge {
  readonly receipt: HistoryEvent;
  readonly sentence: string;
}

type Counts = ReadonlyMap<NodeId, number>;

/**
 * Finds the first wrong merge among some events, which must include all that happened before them.
 * After it, even a correct `compare` gives wrong answers. This only explains a failure, and only for
 * clocks with one count for each name: a program may choose any other format.
 */
export function findWrongMerge(
  events: readonly HistoryEvent[],
  program: Program,
): WrongMerge | undefined {
  for (const receipt of events) {
    const sent = events.find(({ event }) => event === receipt.received);
    if (sent === undefined) continue;
    const own = events.findLast(({ node, index }) =>
      node === receipt.node && index < receipt.index
    );
    const expected = mergeCounts(own?.clock ?? {}, sent.clock);
    if (expected === undefined || [...expected.values()].includes(NaN)) return;
    const incremented = new Map(expected).set(receipt.node, (expected.get(receipt.node) ?? 0) + 1);
    if (findWrongCount(receipt.clock, incremented) === undefined) continue;
    // The clock is the result of both merge and increment, so try merge alone.
    const ownClock = own?.clock ?? copyData(program.create());
    const merged = copyData(program.merge(ownClock, sent.clock));
    const larger = mergeCounts(ownClock, sent.clock);
    const name = larger && findWrongCount(merged, larger);
    if (larger === undefined || name === undefined) return;
    const call = `merge(${formatData(ownClock)}, ${formatData(sent.clock)})`;
    const sentence = `At step ${receipt.step}, ${call} returned ${formatData(merged)}, but the ` +
      `count of ${name} should be ${larger.get(name) ?? 0}.`;
    return { receipt, sentence };
  }
}

function mergeCounts(one: Data, other: Data): Counts | undefined {
  const [first, second] = [readCounts(one), readCounts(other)];
  if (first === undefined || second === undefined) return;
  const merged = new Map(first);
  for (const [name, count] of second) merged.set(name, Math.max(count, first.get(name) ?? 0));
  return merged;
}

function findWrongCount(clock: Data, expected: Counts): NodeId | undefined {
  const counts = readCounts(clock);
  return counts && [...expected.keys(), ...counts.keys()]
    .find((name) => (counts.get(name) ?? 0) !== (expected.get(name) ?? 0));
}

/** Returns undefined for a clock of another format. NaN is a count, though never the right one. */
function readCounts(clock: Data): Counts | undefined {
  if (typeof clock !== "object" || clock === null || clock instanceof Set) return;
  const entries = clock instanceof Map ? [...clock] : Object.entries(clock);
  const hasOtherEntry = entries.some(([name, count]) =>
    typeof name !== "string" || !/^n\d+$/.test(name) || typeof count !== "number" || count < 0
  );
  return hasOtherEntry ? undefined : new Map(entries);
}
