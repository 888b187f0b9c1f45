import assert from "node:assert/strict";
import { allDoneWithin, answeredOnce, OpenCommands, scriptedPlan } from "@/engine/mod.ts";
import { type Context, type Node, type Scenario, type Suite, trustedGuest } from "@/engine/mod.ts";
import { attackSuite, findWeakSpots } from "./attack_suite.ts";

class Echo {
  constructor(readonly context: Context) {}
  // A handler need not be a method.
  onCommand = ({ id }: { id: string }) => this.context.reply(id, "echo");
}

const scenario: Scenario = {
  nodes: ["n1"],
  stepsMax: 10,
  spawn: (context, program) => new (program.Echo as new (context: Context) => Node)(context),
};
const plans = [scriptedPlan("a command", scenario, "command n1 1")];
const promise = "It holds.";
const suite: Suite = {
  slug: "echo",
  exports: { Echo: "class" },
  checks: [
    { name: "once", promise, plans, monitor: answeredOnce },
    { name: "answered", promise, plans, monitor: () => allDoneWithin(new OpenCommands(), 100) },
    { name: "blind", promise, plans, monitor: () => ({ observe() {}, hasJudged: () => true }) },
  ],
};
const attack = (target: Suite) => attackSuite(target, trustedGuest(() => ({ Echo })), 1);

Deno.test("attackSuite() leaves out the programs that act like the solution", () => {
  assert.deepEqual(attack(suite).map(({ does, failedChecks }) => [does, ...failedChecks]), [
    ["does nothing", "answered"],
    ["stops after its first command", "answered"],
    ["answers twice", "once"],
    ["answers with nonsense"],
  ]);
});

Deno.test("a suite is refused if doing nothing earns points, or a check never fails", () => {
  const [idle, blind, ...others] = findWeakSpots(suite, attack(suite), []);
  const scored = { ...suite, scoring: { basicWork: { answered: "a command" }, safetyRules: [] } };

  assert.match(idle, /does nothing gets [1-9]\d* points/);
  assert.match(blind, /no wrong program fails blind/);
  assert.deepEqual(others, []);
  assert.deepEqual(findWeakSpots(scored, attack(scored), ["blind"]), []);
});
