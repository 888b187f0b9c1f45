import assert from "node:assert/strict";
import { type DeclaredWorld, planSwarm, scriptedPlan, trustedGuest } from "@/engine/mod.ts";
import type { Plan } from "@/engine/suite.ts";
import { checkLimits } from "./check_limits.ts";

const WORLD: DeclaredWorld = {
  nodes: { min: 2, usual: 2, max: 3 },
  faults: ["crash"],
  outageMsMax: 10_000,
  commands: { what: "commands", countMax: 2, backlogMax: 2 },
};
const spawn = () => ({});
const SWARM = planSwarm(WORLD, {
  work: 2_000,
  setUp: (nodes) => ({ nodes, spawn }),
  createClients: () => ({ next: () => ({ body: 0 }) }),
  recovery: { forMs: 100 },
});

function check(...plans: Plan[]): string[] {
  const checks = [{ name: "a", promise: "", monitor: () => ({ observe() {} }), plans }];
  const stats = { schedules: 0, events: 0, states: 0 };
  const runContext = { guest: trustedGuest(() => ({})), seed: 1, slug: "a", stats };
  return checkLimits({ slug: "a", exports: {}, world: WORLD, checks }, runContext)
    .map((complaint) => /(no run|") has .*?(?=:|, which)/.exec(complaint)![0].replace('" ', ""));
}

const script = (lines: string, nodes = ["n1", "n2"]) =>
  scriptedPlan("script", { nodes, spawn, stepsMax: 0 }, lines);

Deno.test("a swarm reaches the limits of its world, and stays within them", () => {
  assert.deepEqual(check(SWARM), []);
});

Deno.test("each limit needs a run, and the longest outage a random one", () => {
  assert.deepEqual(check(script("crash n1\nrun 10000ms\nrestart n1\ncommand n1 0")), [
    "no run has 3 nodes",
    "no run has 2 commands",
    "no run has 2 open commands",
    "no run has 10000 ms of one crash at random",
  ]);
});

Deno.test("no run may exceed a limit, or have another fault", () => {
  const lines = `${"command n1 0\n".repeat(3)}pause n1\ncrash n1\nrun 10001ms\nsettle 1ms`;

  assert.deepEqual(check(SWARM, script(lines, ["n1"])), [
    "has only 1 nodes",
    "has more than 2 commands",
    "has more than 2 open commands",
    "has more than 10000 ms of one crash",
    "has pause",
  ]);
});
