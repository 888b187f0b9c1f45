import { defineCrossingTest } from "./check_crossing.ts";
import assert from "node:assert/strict";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { HIDDEN_SUITE_SEED as seed } from "@/server/submissions/grader/grader.ts";
import { findFailure, listPlans } from "@/tools/hunt/find_failure.ts";
import { DESIGNS, listCrossedPrograms } from "./crossed_programs.ts";

const pick = (design: number, name: RegExp) =>
  listCrossedPrograms(DESIGNS[design]).find(({ path }) => name.test(path))!;

Deno.test("the designs cover every pair of choices in all four ways", () => {
  const choices = [...new Set(DESIGNS.flat())];
  for (const [index, one] of choices.entries()) {
    for (const other of choices.slice(index + 1)) {
      const ways = DESIGNS.map((design) => `${design.includes(one)} ${design.includes(other)}`);
      assert.equal(new Set(ways).size, 4, `${one} and ${other}`);
    }
  }
});

[
  // Its held heartbeats arrive in a burst.
  pick(3, /snapshots.*no mistake/),
  // Scripts must get past loyal voters, and wait for a sync at the next tick.
  pick(2, /keeps its old confirmations/),
  pick(2, /before the sync/),
].forEach(defineCrossingTest);

for (const name of [/last entry/, /after it has answered/, /before the sync/]) {
  const { path, slug, source } = pick(5, name);

  Deno.test(`random runs alone catch ${path}`, async () => {
    const { suite } = await import(`@/graders/${slug}/grader.ts`);
    const swarms = listPlans(suite).filter(({ kind }) => kind === "swarm");
    const guest = createGuest(source, suite.exports);
    const stats = { schedules: 0, events: 0, states: 0 };

    assert.ok("schedule" in (findFailure(suite, swarms, { guest, seed, slug, stats }) ?? {}));
  });
}

Deno.test("a right program passes with three live nodes, whichever of them leads", async () => {
  const { slug, source } = pick(0, /replication.*no mistake/);
  const { suite } = await import(`@/graders/${slug}/grader.ts`);
  const plans = listPlans(suite).filter(({ name }) => name === "3 of 3");
  const guest = createGuest(source, suite.exports);

  assert.equal(plans.length, 1);
  for (let seed = 1; seed <= 12; seed++) {
    const stats = { schedules: 0, events: 0, states: 0 };
    assert.equal(findFailure(suite, plans, { guest, seed, slug, stats }), undefined);
  }
});
