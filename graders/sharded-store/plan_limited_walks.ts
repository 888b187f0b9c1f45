// hidden: truthlab-hidden-7f3a
import {
  type FailingRun,
  type Plan,
  type PlanResult,
  planWalks,
  type Scenario,
} from "@/engine/mod.ts";

const RUNS_PER_BATCH = 10;
/** Average work that a run may take, which ordinary programs stay below: see `World.work`. */
const WORK_PER_RUN_MAX = 1_500;
/** Share of a step's work that a timer takes if it only sets timers. */
const IDLE_STEP_WORK = 0.3;

/**
 * Like `planWalks`, but makes fewer runs if they are long. A correct program with a very short
 * timer would otherwise exceed the limit on CPU time.
 */
export function planLimitedWalks(
  name: string,
  scenario: Scenario & Required<Pick<Scenario, "walk">>,
  runs: number,
): Plan {
  return {
    kind: "walks",
    name,
    scenario,
    run(runContext, monitors): PlanResult {
      const { stats, sample } = runContext;
      const before = { ...stats };
      let work = 0;
      const walk: Scenario["walk"] = (world, random) => {
        scenario.walk(world, random);
        work += world.work - (1 - IDLE_STEP_WORK) * world.idleSteps;
      };
      const found: (FailingRun | undefined)[] = monitors.map(() => undefined);
      let end: Pick<PlanResult, "exception" | "cutOff"> = {};
      const batchCount = sample === undefined ? runs / RUNS_PER_BATCH : 1;
      for (let batch = 0; batch < batchCount && !end.exception && !end.cutOff; batch++) {
        const open = [...monitors.keys()].filter((index) => found[index] === undefined);
        if (open.length === 0 || work > runs * WORK_PER_RUN_MAX) break;
        const result = planWalks(`${name} ${batch}`, { ...scenario, walk }, RUNS_PER_BATCH)
          .run(runContext, open.map((index) => monitors[index]));
        open.forEach((index, place) => found[index] = result.found[place]);
        end = result;
      }
      const coverage = `${stats.schedules - before.schedules} random schedules ` +
        `(${stats.events - before.events} events)`;
      return { ...end, found, coverage };
    },
  };
}
