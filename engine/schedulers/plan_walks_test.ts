import { equal, ok } from "node:assert/strict";
import type { RunContext, Scenario } from "../suite.ts";
import { trustedGuest } from "../world/trusted_guest.ts";
import { planWalks } from "./plan_walks.ts";

const RUNS = 10;

/** Returns the first random number of each run: every run has its own. */
function drawRuns(
  options: Pick<RunContext, "hasFailed" | "sample">,
  meanWorkMax?: number,
): Set<number> {
  const drawn = new Set<number>();
  const scenario: Scenario = {
    nodes: ["n1"],
    stepsMax: 10,
    meanWorkMax,
    spawn: (context) => {
      drawn.add(context.random());
      return {};
    },
  };
  const stats = { schedules: 0, events: 0, states: 0 };
  const runContext = { guest: trustedGuest(() => ({})), seed: 1, slug: "test", stats, ...options };
  planWalks("walks", scenario, RUNS).run(runContext, [() => ({ observe: () => undefined })]);
  return drawn;
}

Deno.test("a sample contains only runs that are also made once the points are settled", () => {
  const allRuns = drawRuns({});
  const runsAfterFailure = drawRuns({ isSettled: true });

  equal(allRuns.size, RUNS);
  equal(runsAfterFailure.size, RUNS / 2);
  for (let first = 0; first < RUNS; first++) {
    const [run] = drawRuns({ sample: { first, runs: 1 } });
    ok(runsAfterFailure.has(run), `run ${first}`);
  }
});

Deno.test("runs that take more work than planned are fewer, and a sample stays among them", () => {
  const runs = drawRuns({}, 1);

  equal(runs.size, 3);
  ok(drawRuns({ sample: { first: 4, runs: 1 } }, 1).isSubsetOf(runs));
});
