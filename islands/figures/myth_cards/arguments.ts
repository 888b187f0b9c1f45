import type { ClaimRun } from "../claims/claim_run.ts";

/** Checks all pairs of majorities in groups of 3 to 7 machines. */
export function testMajorityOverlap(): ClaimRun {
  const groups = [3, 4, 5, 6, 7].map((size) => ({ size, ...countMajorityPairs(size) }));
  return {
    name: "All possible pairs",
    lines: groups.map(({ size, pairs, disjointPairs }) =>
      `${size} machines: ${pairs} pairs of majorities, ${disjointPairs} of them without a shared machine.`
    ),
    holds: groups.every(({ disjointPairs }) => disjointPairs === 0),
  };
}

/**
 * Counts the pairs of majorities, and those without a common machine. Each set of machines is a bit
 * mask.
 */
function countMajorityPairs(size: number): { pairs: number; disjointPairs: number } {
  const majorities: number[] = [];
  for (let set = 0; set < 2 ** size; set++) {
    if (set.toString(2).replaceAll("0", "").length * 2 > size) majorities.push(set);
  }
  let disjointPairs = 0;
  let pairs = 0;
  for (const [index, one] of majorities.entries()) {
    for (const other of majorities.slice(index + 1)) {
      pairs++;
      if ((one & other) === 0) disjointPairs++;
    }
  }
  return { pairs, disjointPairs };
}

type Counts = readonly number[];

const mergeCounts = (one: Counts, other: Counts): Counts =>
  one.map((count, index) => Math.max(count, other[index]));

/** Counts that three replicas have sent. The first one has sent two messages. */
const RECEIVED_COUNTS: readonly Counts[] = [[1, 0, 0], [3, 0, 0], [0, 2, 0], [0, 0, 4]];

/** Checks every order in which the messages can arrive, with and without duplicates. */
export function testCounterMerge(): ClaimRun {
  const orders = listPermutations(RECEIVED_COUNTS);
  const results = new Set(
    orders.flatMap((order) => [order, order.flatMap((message) => [message, message])])
      .map((arriving) => arriving.reduce(mergeCounts).join(" + ")),
  );
  return {
    name: "Every possible order",
    lines: [
      `Three replicas have counted, and ${RECEIVED_COUNTS.length} messages carry their counts.`,
      `The messages arrive in each of ${orders.length} possible orders, with and without duplicates.`,
      `Different results: ${results.size}. The counts are always ${[...results].join("; ")}.`,
    ],
    holds: results.size === 1,
  };
}

/** Returns all permutations of some items. Use it only for a few items. */
function listPermutations<Item>(items: readonly Item[]): Item[][] {
  if (items.length < 2) return [[...items]];
  return items.flatMap((item, index) =>
    listPermutations(items.toSpliced(index, 1)).map((rest) => [item, ...rest])
  );
}
