// hidden: truthlab-hidden-7f3a
import { callGuest, copyData, type Data, type Probe } from "@/engine/mod.ts";
import type { Order } from "@/exercises/vector-clock/api.ts";
import { formatClock, type Program } from "@/exercises/vector-clock/replica.ts";

/** The counts of n1, n2 and so on. A clock never hears of a replica with the count 0. */
type Counts = readonly number[];

const COMPARISONS: readonly (readonly [Counts, Order, Counts])[] = [
  [[], "equal", []],
  [[1], "equal", [1]],
  [[2, 3], "equal", [2, 3]],
  [[], "before", [1]],
  [[1], "before", [2]],
  [[2], "before", [2, 1]],
  [[2, 2], "before", [2, 3]],
  [[2, 2], "before", [3, 3]],
  [[9], "before", [10]],
  [[1], "concurrent", [0, 1]],
  [[2], "concurrent", [0, 3]],
  [[3], "concurrent", [2, 1]],
  [[3, 2], "concurrent", [2, 3]],
  [[2, 5], "concurrent", [3, 2]],
];

/** Two clocks, and the result of merging them. */
const MERGES: readonly (readonly [Counts, Counts, Counts])[] = [
  [[2], [], [2]],
  [[2], [0, 3], [2, 3]],
  [[2], [3], [3]],
  [[2, 3], [2, 3], [2, 3]],
  [[4, 2], [2, 3], [4, 3]],
  [[3], [2, 2], [3, 2]],
];

const OPPOSITES: Readonly<Record<Order, Order>> = {
  before: "after",
  after: "before",
  equal: "equal",
  concurrent: "concurrent",
};

export const PROBES: readonly Probe[] = [
  ...COMPARISONS.flatMap(([one, order, other]) => [
    probeCompare(one, order, other),
    ...order === "equal" ? [] : [probeCompare(other, OPPOSITES[order], one)],
  ]),
  ...MERGES.flatMap(([one, other, merged]) => [
    probeMerge(one, other, merged),
    ...one.join() === other.join() ? [] : [probeMerge(other, one, merged)],
  ]),
  ...[[1], [2, 1]].flatMap((counts) => [
    probeChange("increment", counts, (program, [clock]) => program.increment(clock, "n1")),
    probeChange("merge", counts, (program, [one, other]) => program.merge(one, other)),
    probeChange("compare", counts, (program, [one, other]) => program.compare(one, other)),
  ]),
];

function probeCompare(one: Counts, expected: Order, other: Counts): Probe {
  return createProbe(
    `compare [${one}] with [${other}]`,
    expected,
    (program) => compare(program, build(program, one), build(program, other)),
  );
}

function probeMerge(one: Counts, other: Counts, expected: Counts): Probe {
  return createProbe(`merge [${one}] with [${other}]`, "equal", (program) => {
    const merged = copyData(program.merge(build(program, one), build(program, other)));
    return compare(program, merged, build(program, expected));
  });
}

/** Checks that a function leaves two concurrent clocks unchanged. */
function probeChange(
  name: string,
  counts: Counts,
  call: (program: Program, clocks: readonly Data[]) => unknown,
): Probe {
  return createProbe(`the arguments of ${name}, with [${counts}]`, "unchanged", (program) => {
    const clocks = [build(program, counts), build(program, [0, 0, 1])];
    const before = clocks.map(formatClock).join();
    call(program, clocks);
    return clocks.map(formatClock).join() === before ? "unchanged" : "changed";
  });
}

function createProbe(name: string, expected: string, ask: (program: Program) => string): Probe {
  return {
    name,
    expected,
    run({ guest }) {
      const program = guest.instantiate() as unknown as Program;
      return callGuest(guest, () => ask(program));
    },
  };
}

/** Copies each clock, so that a function that changes its argument fails only the probes for that. */
function build(program: Program, counts: Counts): Data {
  let clock = copyData(program.create());
  counts.forEach((count, index) => {
    for (let done = 0; done < count; done++) {
      clock = copyData(program.increment(clock, `n${index + 1}`));
    }
  });
  return clock;
}

function compare(program: Program, one: Data, other: Data): string {
  const order = program.compare(one, other);
  return typeof order === "string" && Object.hasOwn(OPPOSITES, order) ? order : "invalid";
}
