import { listPlans } from "@/engine/check_plans.ts";
import { readComments } from "@/server/exercises/parse_stages.ts";
import { defineCrossingTest } from "./check_crossing.ts";
import assert from "node:assert/strict";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { HIDDEN_SUITE_SEED as seed } from "@/server/submissions/grader/grader.ts";
import { findFailure } from "@/tools/hunt/find_failure.ts";
import { DESIGNS, listCrossedPrograms } from "./crossed_programs.ts";
import { MISTAKES } from "./mistakes.ts";
import { loadHiddenSuite } from "@/server/exercises/load_suites.ts";

const pick = (design: readonly string[], name: RegExp) =>
  listCrossedPrograms(design).find(({ path }) => name.test(path))!;

Deno.test("the designs cover every pair of choices in all four ways", () => {
  const choices = [...new Set(DESIGNS.flat())];
  for (const [index, one] of choices.entries()) {
    for (const other of choices.slice(index + 1)) {
      const ways = DESIGNS.map((design) => `${design.includes(one)} ${design.includes(other)}`);
      assert.equal(new Set(ways).size, 4, `${one} and ${other}`);
    }
  }
});

/** Right programs. The last exercise inherits the checks of all others. */
const SAMPLE: readonly [readonly string[], RegExp][] = [
  // Its held heartbeats arrive in a burst.
  [
    ["ticker", "pipelining", "no-op", "batches", "later sync", "forwarding"],
    /snapshots.*no mistake/,
  ],
  // Without a ticker, these wait for the whole 50 ms.
  [DESIGNS[4], /snapshots.*no mistake/],
  [DESIGNS[7], /election.*no mistake/],
];

Deno.test("each choice that a task names exists, and is in the sample", () => {
  const sampled = SAMPLE.flatMap(([design]) => design);
  for (const slug of Object.keys(MISTAKES)) {
    const readme = Deno.readTextFileSync(`exercises/${slug}/README.md`);
    for (const name of readComments(readme, "used\\s+by", ",")) {
      const [folder, choice] = name.split("/");
      if (folder !== "crossed") continue;
      assert.ok(DESIGNS.flat().includes(choice), `${slug}: there is no ${name}`);
      assert.ok(sampled.includes(choice), `${slug}: ${name} is not in the sample`);
    }
  }
});

/** Scripts must get past its loyal voters, and wait for a sync at the next tick. */
const TICKING_DESIGN = ["ticker", "pre-vote", "check-quorum", "batches", "later sync"];

[
  ...SAMPLE.map(([design, name]) => pick(design, name)),
  pick(TICKING_DESIGN, /keeps its old confirmations/),
  pick(TICKING_DESIGN, /before the sync/),
].forEach(defineCrossingTest);

for (const name of [/last entry/, /after it has answered/, /before the sync/]) {
  const { path, slug, source } = pick(["check-quorum", "no-op", "fast backup", "later sync"], name);

  Deno.test(`random runs alone catch ${path}`, async () => {
    const suite = await loadHiddenSuite(slug);
    const swarms = listPlans(suite.checks).filter(({ kind }) => kind === "swarm");
    const guest = createGuest(source, suite.exports);
    const stats = { schedules: 0, events: 0, states: 0 };

    assert.ok("schedule" in (findFailure(suite, swarms, { guest, seed, slug, stats }) ?? {}));
  });
}

Deno.test("a right program passes with three live nodes, whichever of them leads", async () => {
  const { slug, source } = pick([], /replication.*no mistake/);
  const suite = await loadHiddenSuite(slug);
  const plans = listPlans(suite.checks).filter(({ name }) => name === "3 of 3");
  const guest = createGuest(source, suite.exports);

  assert.equal(plans.length, 1);
  for (let seed = 1; seed <= 12; seed++) {
    const stats = { schedules: 0, events: 0, states: 0 };
    assert.equal(findFailure(suite, plans, { guest, seed, slug, stats }), undefined);
  }
});
