import { deepEqual } from "node:assert/strict";
import type { Fault } from "../declared_world.ts";
import { runSuite } from "../run_suite.ts";
import { scriptedPlan } from "../schedulers/scripted_plan.ts";
import type { MonitorFactory, Scenario } from "../suite.ts";
import type { Context } from "../types.ts";
import { trustedGuest } from "../world/trusted_guest.ts";
import { listFaults } from "./fault_meter.ts";

const guest = trustedGuest(() => ({}));
const runContext = { guest, seed: 1, slug: "test", stats: { schedules: 0, events: 0, states: 0 } };

/** A command makes a node send two messages, and set two timers. Links keep the order. */
const scenario: Scenario = {
  nodes: ["n1", "n2"],
  spawn: (context: Context) => ({
    onCommand() {
      for (const text of ["first", "second"]) context.send("n2", text);
      context.setTimer("early", 10);
      context.setTimer("late", 20);
    },
  }),
  faults: { delayMs: [5, 5] },
  stepsMax: 0,
};

const failsAtSecondMessage: MonitorFactory = () => ({
  observe: ({ step }, seen) =>
    seen.kind === "deliver" && seen.message === "second"
      ? { message: "Bug.", steps: [step] }
      : undefined,
});
const failsAtLateTimer: MonitorFactory = () => ({
  observe: ({ step }, seen) =>
    seen.kind === "fire" && seen.timer === "late" ? { message: "Bug.", steps: [step] } : undefined,
});
const failsIfFirstIsNotFirst: MonitorFactory = () => {
  let firstMessage: unknown;
  let hasSettled = false;
  return {
    observe(_, seen): undefined {
      if (seen.kind === "deliver") firstMessage ??= seen.message;
      hasSettled ||= seen.kind === "settle";
    },
    finish: () =>
      hasSettled && firstMessage === "second" ? { message: "Bug.", steps: [1] } : undefined,
  };
};

const CASES: [Fault, MonitorFactory, string][] = [
  ["loss", failsIfFirstIsNotFirst, "duplicate n1>n2#1\ndrop n1>n2#1\nsettle 100ms"],
  ["delay", failsAtSecondMessage, "run 30ms"],
  ["pause", failsAtLateTimer, "run 30ms"],
];

for (const [fault, monitor, script] of CASES) {
  Deno.test(`shrinking creates a ${fault} only in a world that has it`, () => {
    const plans = [scriptedPlan("script", scenario, `command n1 {}\n${script}`)];
    const checks = [{ name: "no-bug", promise: "There is no bug.", monitor, plans }];
    const hasFaultIn = (faults: Fault[]) => {
      const world = { nodes: { min: 2, usual: 2, max: 2 }, faults };
      const result = runSuite({ slug: "test", exports: {}, world, checks }, guest, { seed: 1 });
      const { schedule } = result.checks[1].counterexample!;
      return listFaults({ runContext, scenario, seed: 1 }, schedule).includes(fault);
    };
    const all: Fault[] = ["duplication", "loss", "delay", "pause"];

    deepEqual([all, all.filter((each) => each !== fault)].map(hasFaultIn), [true, false]);
  });
}
