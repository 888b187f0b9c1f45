import { type Benchmark, readOwnCpuMs } from "../benchmark.ts";
import { EXTENDED_CLASS_TEXT, giveEverybodyADay, withExtendedClass } from "../extended_class.ts";

export const benchmark: Benchmark = {
  unit: "ms",
  method: `CPU time to give everybody one more day for all exercises, in ${EXTENDED_CLASS_TEXT}.`,
  measure: () =>
    withExtendedClass(async ({ db, cohortId }) => {
      const beforeMs = readOwnCpuMs();
      await giveEverybodyADay(db, cohortId, "");
      return readOwnCpuMs() - beforeMs;
    }),
};
