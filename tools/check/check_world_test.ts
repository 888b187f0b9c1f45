import { deepEqual, match, ok } from "node:assert/strict";
import type { DeclaredWorld } from "@/engine/declared_world.ts";
import { planSwarm } from "@/engine/schedulers/plan_swarm.ts";
import type { Suite } from "@/engine/suite.ts";
import { checkWorld, hasLimits } from "./check_world.ts";

const world: DeclaredWorld = {
  nodes: { min: 1, usual: 3, max: 5 },
  faults: ["loss", "delay", "crash"],
  commands: { what: "orders", countMax: 1_000, backlogMax: 8 },
  deadlines: { answer: { what: "an answer comes within", ms: 3_000 } },
};

const swarm = planSwarm(world, { work: 1, setUp: (nodes) => ({ nodes, spawn: () => ({}) }) });
const check = { promise: "", monitor: () => ({ observe: () => undefined }), plans: [swarm] };
const suite: Suite = { slug: "pay", exports: {}, world, checks: [{ ...check, name: "once" }] };

const README = `## Limits

| what                   | in the tests                                   |
| ---------------------- | ---------------------------------------------- |
| nodes                  | 1 to 5                                         |
| messages               | may be lost or delayed                         |
| a node                 | crashes, for up to 5 minutes                   |
| orders                 | up to 1,000 in a run, and up to 8 open at once |
| an answer comes within | 3 seconds                                      |

## Done means

- no order is charged twice <!-- checks: once -->
`;

const complain = (readme: string) => checkWorld(readme, suite, suite).join("\n");

Deno.test("a README that agrees with its world and its checks is accepted", () => {
  deepEqual(checkWorld(README, suite, suite), []);
});

Deno.test("hasLimits() notices a changed row and a further one", () => {
  ok(hasLimits(README, world));
  ok(!hasLimits(README.replace("3 seconds", "5 seconds"), world));
  ok(!hasLimits(README.replace("|\n\n## Done", "|\n| disks | 2 |\n\n## Done"), world));
});

Deno.test("every rule needs a check, and every check a rule", () => {
  match(complain(`${README}- every order is paid\n`), /"every order is paid" has no check/);
  match(complain(README.replace("once -->", "twice -->")), /no rule has the check once/);
  match(complain(README.replace("once -->", "once, twice -->")), /no hidden check "twice"/);
});

Deno.test("both suites have the same world, and the grader has a swarm", () => {
  const withoutSwarm = { ...suite, checks: [{ ...check, name: "once", plans: [] }] };

  match(checkWorld(README, { ...suite, world: undefined }, suite).join(), /the same `world`/);
  match(checkWorld(README, suite, withoutSwarm).join(), /no check has a swarm/);
});
