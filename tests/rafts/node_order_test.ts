import { deepEqual, equal } from "node:assert/strict";
import * as fc from "fast-check";
import { planSearch } from "@/engine/schedulers/plan_search.ts";
import type { Scenario } from "@/engine/suite.ts";
import { evaluateRaft } from "./evaluate_raft.ts";
import { RAFT_CHECKS } from "./raft_checks.ts";
import { createRaftScenario, createRunContext } from "./create_raft_scenario.ts";
import { WRONG_RAFTS } from "./wrong_rafts.ts";

const NAMES = [
  "votes twice",
  "votes for itself and then for another",
  "counts votes of an earlier term",
];
const PROGRAMS = [undefined, ...WRONG_RAFTS.filter(({ name }) => NAMES.includes(name))];

/**
 * Searches all schedules of an election. Returns which properties they violate, and the coverage
 * with the number of states.
 */
function verdictOf(
  program: typeof PROGRAMS[number],
  nodes: readonly string[],
  areSymmetric: boolean,
) {
  const scenario: Scenario = { ...createRaftScenario(3), nodes };
  const plan = planSearch("elections", scenario, {
    bounds: {
      timeouts: 2,
      isWithin: (message) => (message as { type: string }).type !== "AppendEntriesReply",
    },
    boundsInWords: "two timeouts",
    statesMax: 60_000,
    symmetricNodes: areSymmetric ? nodes : [],
  });
  const checks = [RAFT_CHECKS["one-vote-per-term"], RAFT_CHECKS["election-safety"]];
  const run = plan.run(createRunContext(evaluateRaft(program?.mutations ?? [])), [
    ...checks,
    // Never reports a violation, so that every search visits all states.
    () => ({ observe: () => undefined }),
  ]);
  return { broken: run.found.map(Boolean), coverage: run.coverage };
}

Deno.test("a permuted node order gives the same verdict, and the same number of states", async () => {
  await fc.assert(
    fc.property(
      fc.constantFrom(...PROGRAMS),
      fc.shuffledSubarray(["n1", "n2", "n3"], { minLength: 3 }),
      (program, nodes) => {
        deepEqual(verdictOf(program, nodes, false), verdictOf(program, ["n1", "n2", "n3"], false));
      },
    ),
    { numRuns: 5 },
  );
});

Deno.test("treating nodes as symmetric gives the same verdict with fewer states", () => {
  const statesOf = (coverage: string) =>
    Number(/all ([\d,]+) states/.exec(coverage)![1].replaceAll(",", ""));
  const broken = PROGRAMS.map((program) => {
    const distinctNodes = verdictOf(program, ["n1", "n2", "n3"], false);
    const symmetricNodes = verdictOf(program, ["n1", "n2", "n3"], true);

    deepEqual(symmetricNodes.broken, distinctNodes.broken);
    equal(statesOf(symmetricNodes.coverage) < statesOf(distinctNodes.coverage) / 2, true);
    return symmetricNodes.broken.includes(true);
  });

  // The correct program passes. Two timeouts are enough for at least two of the wrong ones.
  equal(broken[0], false);
  equal(broken.filter(Boolean).length >= 2, true);
});
