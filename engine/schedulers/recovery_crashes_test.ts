import { deepEqual, equal, ok } from "node:assert/strict";
import { reproduceFailure } from "../counterexamples/reproduce_failure.ts";
import { shrink } from "../counterexamples/shrink.ts";
import type { Fault } from "../declared_world.ts";
import { runSuite } from "../run_suite.ts";
import type { MonitorFactory, Plan, Scenario, Suite } from "../suite.ts";
import type { Action, Context, Effect, Node } from "../types.ts";
import { trustedGuest } from "../world/trusted_guest.ts";
import { planCrashPoints } from "./plan_crash_points.ts";
import { planSearch } from "./plan_search.ts";
import { planSwarm } from "./plan_swarm.ts";
import { planWalks } from "./plan_walks.ts";
import { listRecoveryCrashPoints } from "./recovery_crashes.ts";
import { scriptedPlan } from "./scripted_plan.ts";

/** Counts its starts under two keys, and notes a bug if they differ. */
class StartCounter implements Node {
  readonly count: number;

  constructor(readonly context: Context) {
    this.count = context.load("first") as number ?? 0;
    if (this.count !== (context.load("second") ?? 0)) context.note("bug");
    context.save("first", this.count + 1);
  }

  onStart(): void {
    this.context.save("second", this.count + 1);
    this.context.setTimer("tick", 10);
  }

  onTimer(): void {
    this.context.save("ticked", true);
    this.context.setTimer("tick", 10);
  }
}

const scenario: Scenario = {
  nodes: ["n1"],
  spawn: (context) => new StartCounter(context),
  stepsMax: 20,
  settleMs: 20,
};

const noBug: MonitorFactory = () => ({
  observe: ({ step }, { kind }) => kind === "note" ? { message: "Bug.", steps: [step] } : undefined,
});

const guest = trustedGuest(() => ({}));

function createSuite(plan: Plan): Suite {
  const checks = [{ name: "no-bug", promise: "There is no bug.", monitor: noBug, plans: [plan] }];
  return { slug: "test", exports: {}, checks };
}

const createWalks = (torn: number) =>
  planWalks("walks", { ...scenario, faults: { crashRate: 100, torn } }, 20);

const createSwarm = (faults: Fault[]) =>
  planSwarm(
    { nodes: { min: 1, usual: 1, max: 1 }, faults },
    { work: 10_000, setUp: (nodes) => ({ nodes, spawn: scenario.spawn }) },
  );

const createSearch = (isTorn: boolean) =>
  planSearch("search", scenario, {
    bounds: { timeouts: 0, crashes: 2, isTorn },
    boundsInWords: "two crashes",
    statesMax: 1_000,
  });

const PLANS: Record<string, Plan> = {
  "a script": scriptedPlan("script", scenario, "crash n1\nrestart n1, crash after 1\nrestart n1"),
  "a walk": createWalks(0.5),
  "the swarm": createSwarm(["crash", "torn crash"]),
  "a search": createSearch(true),
  "planCrashPoints()": planCrashPoints("crash points", scenario),
};

for (const [name, plan] of Object.entries(PLANS)) {
  Deno.test(`${name} can crash a node between its constructor and onStart, and the run replays`, () => {
    const suite = createSuite(plan);

    const { counterexample } = runSuite(suite, guest, { seed: 1 }).checks[1];

    const { schedule, trace } = counterexample!;
    const restart = trace.events.find(({ kind }) => kind === "restart")!;
    deepEqual([restart.torn, restart.effects.map(({ name }) => name)], [true, ["first"]]);
    deepEqual(restart.prevented?.map(({ name }) => name), ["second", "tick"]);
    ok(schedule.some((action) => action.kind === "restart" && action.torn === 1));
    const replayed = reproduceFailure(suite, guest, { seed: 1, claim: counterexample! });
    deepEqual(replayed.counterexample, counterexample);
  });
}

Deno.test("restarts complete in plans without crashes inside handlers", () => {
  for (const plan of [createWalks(0), createSwarm(["crash"]), createSearch(false)]) {
    equal(runSuite(createSuite(plan), guest, { seed: 1 }).checks[1].verdict, "passed");
  }
});

Deno.test("shrinking removes a crash during a restart that the failure does not need", () => {
  const noRestart: MonitorFactory = () => ({
    observe: ({ step }, { kind }) =>
      kind === "save" && step > 0 ? { message: "Saved.", steps: [step] } : undefined,
  });
  const runContext = {
    guest,
    seed: 1,
    slug: "test",
    stats: { schedules: 0, events: 0, states: 0 },
  };
  const schedule: Action[] = [
    { kind: "crash", node: "n1", atMs: 0 },
    { kind: "restart", node: "n1", atMs: 0, torn: 1 },
  ];

  const shrunk = shrink({ runContext, scenario, seed: 1, schedule, monitor: noRestart });

  deepEqual(shrunk!.schedule.at(-1), { kind: "restart", node: "n1", atMs: 0 });
});

Deno.test("a restart has crash points between its lasting effects, if it changes the disk", () => {
  const listPoints = (...kinds: Effect["kind"][]) =>
    listRecoveryCrashPoints(kinds.map((kind) => ({ kind })));

  deepEqual(listPoints("setTimer", "send", "note", "write", "sync", "setTimer"), [3, 4]);
  deepEqual(listPoints("save", "setTimer"), []);
  deepEqual(listPoints("send", "apply", "reply"), []);
});
