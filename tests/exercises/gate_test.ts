/** The gate passes on the project's own exercises, so these tests show that its rules can fail. */
import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { filterPlans, listPlans } from "@/engine/check_plans.ts";
import { runSuite } from "@/engine/run_suite.ts";
import { suite as examples } from "@/exercises/causal-broadcast/examples.ts";
import { suite } from "@/graders/causal-broadcast/grader.ts";
import { suite as paxos } from "@/graders/paxos/grader.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { checkLastStage } from "@/tools/gate/check_task.ts";
import { findImpossibilities } from "@/tools/gate/find_impossibilities.ts";
import { describeReach, measureReach } from "@/tools/gate/measure_reach.ts";
import { scriptedPlan, type Suite } from "@/engine/mod.ts";

const keepScripts = ({ checks, ...rest }: Suite): Suite => ({
  ...rest,
  checks: checks.map((each) => filterPlans(each, (plan) => "script" in plan)),
});

Deno.test("a counterexample cannot lose a message in a network that loses none", () => {
  const source = Deno.readTextFileSync("solutions/causal-broadcast/solution.ts");
  const guest = createGuest(source, suite.exports);
  const delivers = examples.checks.find(({ name }) => name === "everybody-delivers")!;
  const [{ scenario, script }] = listPlans(keepScripts({ ...examples, checks: [delivers] }).checks);
  const [post] = script.match(/^\s*command n1 .*$/m);
  const plans = [scriptedPlan("a loss", scenario, `${post}\ndrop n1>n2\nsettle 5000ms`)];
  const lossy = { ...examples, checks: [{ ...delivers, plans }] };
  const [, check] = runSuite(lossy, guest, { seed: 1 }).checks;
  const program = { path: "", slug: suite.slug, source, kind: "wrong" } as const;

  const reasons = findImpossibilities({ suite: lossy, program, guest, check });

  assert.deepEqual(reasons.map((each) => each.split(":")[0]), [
    "it has loss",
    "the solution fails it",
  ]);
});

Deno.test("the gate reports the share of scripts that a design reaches", () => {
  const reachOf = (path: string) =>
    measureReach(paxos, createGuest(Deno.readTextFileSync(path), paxos.exports), 1)!;
  const shares = new Map([
    ["the solution", reachOf("solutions/paxos/solution.ts")],
    ["the starter", reachOf("exercises/paxos/starter.ts")],
  ]);

  assert.match(
    describeReach(paxos.slug, shares),
    /100 % with 1 of 2 right designs\n +\d\d? % with the starter$/,
  );
});

Deno.test("a task with a recipe needs random runs", () => {
  const job = { slug: suite.slug, path: "", programs: [], readme: "### Show me one way\n\nSo." };

  assert.equal(checkLastStage(job, examples).length, 0);
  assert.equal(checkLastStage(job, keepScripts(examples)).length, 1);
});
