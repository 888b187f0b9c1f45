import { deepEqual } from "node:assert/strict";
import type { RunContext, Scenario } from "../suite.ts";
import { trustedGuest } from "../world/trusted_guest.ts";
import { walkScenario } from "./run_scenario.ts";

Deno.test("walkScenario() reports what a monitor finds at the end, also in a steered run", () => {
  const stats = { schedules: 0, events: 0, states: 0 };
  const runContext: RunContext = { guest: trustedGuest(() => ({})), seed: 1, slug: "test", stats };
  const monitors = [{ observe: () => undefined, finish: () => ({ message: "Stuck.", steps: [] }) }];

  const messages = [undefined, () => {}].map((walk) => {
    const scenario: Scenario = { nodes: ["n1"], stepsMax: 10, spawn: () => ({}), walk };
    return walkScenario({ runContext, scenario, seed: 1, monitors }).violations[0]?.message;
  });

  deepEqual([messages, stats.schedules], [["Stuck.", "Stuck."], 2]);
});
