import {
  checkLinearizability,
  type Operation,
} from "@/engine/linearizability/check_linearizability.ts";
import { type CellInput, keyValueModel } from "@/engine/linearizability/model.ts";
import { Random } from "@/engine/world/random.ts";
import { type Benchmark, median } from "../benchmark.ts";

const OPERATION_COUNT = 1_000;
const CLIENT_COUNT = 5;
const KEYS = ["a", "b", "c", "d", "e"];

export const benchmark: Benchmark = {
  unit: "ms",
  method:
    "Legal key-value histories of 1,000 overlapping operations of 5 clients on 5 keys, as a " +
    "real store would give them, median of 9 seeds. A history that is not found ok is an error.",
  measure() {
    return median(Array.from({ length: 9 }, (_, seed) => {
      const history = createLinearizableHistory(new Random(seed, "history"));
      const startMs = performance.now();
      const { verdict } = checkLinearizability(keyValueModel(), history);
      if (verdict !== "ok") throw new Error(`A legal history was found ${verdict}`);
      return performance.now() - startMs;
    }));
  },
};

/**
 * Creates a linearizable history: each operation takes effect at some instant between its call and
 * its return.
 */
function createLinearizableHistory(random: Random): Operation<CellInput, unknown>[] {
  const store = new Map<string, unknown>();
  const lastReturnedAt = Array.from({ length: CLIENT_COUNT }, () => 0);
  const plannedOperations = Array.from({ length: OPERATION_COUNT }, (_, index) => {
    const client = index % CLIENT_COUNT;
    const calledAt = lastReturnedAt[client] + random.unit();
    const instant = calledAt + random.unit() * 5;
    const returnedAt = instant + random.unit() * 5;
    lastReturnedAt[client] = returnedAt;
    const key = random.pick(KEYS);
    const input: CellInput = random.chance(0.5)
      ? { kind: "read", key }
      : { kind: "write", key, value: index };
    return { id: `o${index}`, client: `c${client}`, input, calledAt, instant, returnedAt };
  });
  plannedOperations.sort((one, other) => one.instant - other.instant);
  return plannedOperations.map(({ instant: _, ...operation }) => {
    const { input } = operation;
    if (input.kind === "write") store.set(input.key!, input.value);
    return { ...operation, output: input.kind === "read" ? store.get(input.key!) ?? null : null };
  });
}
