import assert from "node:assert/strict";
import { Simulation } from "@/lib/scene/simulation.ts";
import { assertWarmUpWorks } from "@/tests/support/warm_ups.ts";
import { type IsEnough, listOwners } from "./cable.ts";
import { createSaleSetup, isMajority, TALLIES } from "./create_sale_setup.ts";
import { MAJORITY_WARM_UP } from "./warm_up.ts";

const RUN_MS = 600;
const [ANA, BEN] = [5, 6];
const moreThanHalf: IsEnough = (votes, members) => votes > members / 2;

function play(isEnough: IsEnough): Simulation {
  const simulation = new Simulation(createSaleSetup(isEnough, false));
  simulation.advanceTo(RUN_MS);
  return simulation;
}

Deno.test("the warm-up's solution is right, and its starter is not", () =>
  assertWarmUpWorks(MAJORITY_WARM_UP));

Deno.test("after a cut, the starter sells the lamp twice, and a majority only once", () => {
  const outcomes = [MAJORITY_WARM_UP.runStarter, moreThanHalf].map((rule) => {
    const simulation = new Simulation(createSaleSetup(rule, rule !== moreThanHalf));
    simulation.act({ kind: "cut", from: 1, to: 2 });
    for (const node of [ANA, BEN]) simulation.act({ kind: "command", node });
    simulation.advanceTo(RUN_MS);
    return `${simulation.caption} ${simulation.goal.text}`;
  });
  assert.match(outcomes[0], /^Ana has 2 of 5: sold. Ben has 3 of 5: sold. Sold twice/);
  assert.match(outcomes[1], /^Ana has 2 of 5: no sale. Ben has 3 of 5: sold. No second sale/);
});

Deno.test("a rule that accepts half of the votes sells twice among four shops", () => {
  const { caption, goal } = play((votes, members) => votes >= members / 2);
  assert.match(goal.text, /^Sold twice!/);
  assert.equal(caption, "Ana has 2 of 4: sold. Ben has 2 of 4: sold.");
});

Deno.test("a rule that needs every vote sells nothing after one crash", () => {
  assert.equal(play((votes, members) => votes === members).caption, "Ana has 4 of 5: no sale.");
});

Deno.test("every single wrong answer of a rule does visible harm", () => {
  for (const tally of TALLIES) {
    const { world, isDone } = play((votes, members) =>
      moreThanHalf(votes, members) !== (votes === tally.votes && members === tally.members)
    );
    assert.ok(isDone, JSON.stringify(tally));
    assert.equal(listOwners(world).length, isMajority(tally) ? 0 : 2, JSON.stringify(tally));
  }
});

Deno.test("with more than half, only the larger side sells, wherever the cable is cut", () => {
  const owners = [0, 1, 2, 3].map((gap) => {
    const simulation = play(moreThanHalf);
    simulation.act({ kind: "cut", from: gap, to: gap + 1 });
    for (const node of [ANA, BEN]) simulation.act({ kind: "command", node });
    simulation.advanceTo(2 * RUN_MS);
    return listOwners(simulation.world).join();
  });
  assert.deepEqual(owners, ["Ben", "Ben", "Ana", "Ana"]);
});

Deno.test("a shop does not get a second vote by restarting", () => {
  const simulation = play(moreThanHalf);
  simulation.act({ kind: "command", node: ANA });
  simulation.advanceTo(2 * RUN_MS);
  for (const node of [0, 1, 2, 3, 4]) {
    simulation.act({ kind: "command", node });
    simulation.act({ kind: "command", node });
  }
  simulation.act({ kind: "command", node: BEN });
  simulation.advanceTo(3 * RUN_MS);
  assert.deepEqual(listOwners(simulation.world), ["Ana"]);
});
