import { deepEqual } from "node:assert/strict";
import { reproduceFailure } from "./counterexamples/reproduce_failure.ts";
import { runPlan } from "./run_plan.ts";
import { runSuite } from "./run_suite.ts";
import type { Check, MonitorFactory, Plan, RunContext } from "./suite.ts";
import type { Context } from "./types.ts";
import { LimitExceededError } from "./world/guest.ts";
import { trustedGuest } from "./world/trusted_guest.ts";
import { planBatchEdges } from "./schedulers/plan_batch_edges.ts";
import { planLongHistory } from "./schedulers/plan_long_history.ts";
import { planSwarm } from "./schedulers/plan_swarm.ts";
import { scriptedPlan } from "./schedulers/scripted_plan.ts";

/** Only the large runs of a swarm have so many. */
const COMMAND_COUNT = 50;
const WORK_MAX = 100_000;

interface Meter {
  work: number;
  hasFuel: boolean;
}

/** By limit: what a node does with each message to itself. */
const WASTES: Record<string, (context: Context, program: Meter) => void> = {
  steps: (context) => context.send(context.id, "again"),
  fuel: (_, program) => void (program.hasFuel = false),
  data: (context) => context.save("all", new Array(200_000).fill(0)),
  work(context, program) {
    program.work += WORK_MAX;
    context.send(context.id, "again");
  },
};

function createPlans(spawn: Plan["scenario"]["spawn"]): Plan[] {
  const scenario = { nodes: ["n1"], spawn, stepsMax: 0 };
  const commands = Array(COMMAND_COUNT).fill("command n1 1\n");
  const ending = "settle 1000000ms";
  const history = { commands: [commands.join("") + ending], waitMsMax: 0, ending: "" };
  return [
    scriptedPlan("script", scenario, history.commands[0]),
    planLongHistory("long history", scenario, history),
    planBatchEdges("batch edges", scenario, history),
    planSwarm({
      nodes: { min: 1, usual: 1, max: 1 },
      faults: [],
      commands: { what: "orders", countMax: 200, backlogMax: 200 },
    }, {
      work: 20_000,
      setUp: () => scenario,
      createClients: () => ({ next: () => ({ body: 1 }) }),
      recovery: { forMs: 1_000_000 },
    }),
  ];
}

for (const [limit, waste] of Object.entries(WASTES)) {
  Deno.test(`a violation counts although its run later exceeds the limit on ${limit}`, () => {
    const program = { work: 0, hasFuel: true };
    const guest = {
      ...trustedGuest(() => ({})),
      countOwnWork: () => program.work,
      enter: () => void (program.hasFuel = true),
      leave() {
        if (!program.hasFuel) throw new LimitExceededError("fuel", "Out of fuel");
      },
    };
    const plans = createPlans((context) => {
      let count = 0;
      return {
        onCommand() {
          if (++count !== COMMAND_COUNT) return;
          context.note("bug");
          context.send(context.id, "begin");
        },
        onMessage: () => waste(context, program),
      };
    });

    const verdicts = plans.map((plan) => {
      const checks = ["bug", "another bug"].map((name): Check => ({
        name,
        promise: `There is no ${name}.`,
        plans: [plan],
        monitor: () => ({
          observe: ({ step }, seen) =>
            seen.kind === "note" && seen.label === name
              ? { message: "Found.", steps: [step] }
              : undefined,
        }),
      }));
      const options = { seed: 1, workMax: WORK_MAX };
      const [, bug, other] = runSuite({ slug: "test", exports: {}, checks }, guest, options).checks;
      return [plan.name, bug.verdict, other.verdict === "failed"];
    });

    deepEqual(verdicts, plans.map(({ name }) => [name, "failed", false]));
  });
}

const scenario = { nodes: ["n1"], spawn: () => ({}), stepsMax: 1 };
const accept: MonitorFactory = () => ({ observe: () => undefined });
const forbidCrashes: MonitorFactory = () => ({
  observe: ({ step }, { kind }) =>
    kind === "crash" ? { message: "n1 crashed.", steps: [step] } : undefined,
});

function createRunContext(): RunContext {
  const stats = { schedules: 0, events: 0, states: 0 };
  return { guest: trustedGuest(() => ({})), seed: 1, slug: "test", stats };
}

Deno.test("a plan's own monitor judges, shrinks and replays its runs, and no others", () => {
  const [plain, shared] = ["plain", "shared"]
    .map((name) => scriptedPlan(name, scenario, "pause n1\nresume n1\ncrash n1"));
  const ownMonitor = { plan: shared, monitor: forbidCrashes };
  const checks: Check[] = [
    { name: "strict", promise: "", monitor: accept, plans: [plain, ownMonitor] },
    { name: "lenient", promise: "", monitor: accept, plans: [shared] },
    { name: "elsewhere", promise: "", monitor: accept, plans: [plain] },
  ];
  const suite = { slug: "test", exports: {}, checks };
  const runContext = createRunContext();

  const outcome = runPlan(suite, shared, runContext);
  const claim = runSuite(suite, runContext.guest, { seed: 1 }).checks[1].counterexample!;

  deepEqual(outcome.checks.map(({ name }) => name), ["strict", "lenient"]);
  deepEqual(outcome.found.map(Boolean), [true, false]);
  deepEqual([claim.plan, claim.schedule.length], ["shared", 1]);
  deepEqual(reproduceFailure(suite, runContext.guest, { seed: 1, claim }).verdict, "failed");
});

Deno.test("runPlan() returns the limit that ends a plan", () => {
  const limit = new LimitExceededError("fuel", "Out of fuel");
  const plan: Plan = {
    name: "endless",
    scenario,
    run() {
      throw limit;
    },
  };
  const checks = [{ name: "any", promise: "", monitor: accept, plans: [plan] }];

  deepEqual(runPlan({ checks }, plan, createRunContext()).limit, limit);
});
