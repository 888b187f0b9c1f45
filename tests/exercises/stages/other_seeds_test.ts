import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { runSuite } from "@/engine/run_suite.ts";
import { suite } from "@/exercises/raft-election/examples.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { parseStages } from "@/server/exercises/parse_stages.ts";
import { runToEnd } from "@/tests/support/run_to_end.ts";
import { readMutant } from "@/tools/mutants/read_mutant.ts";
import { writeUpToStage } from "./write_up_to_stage.ts";
import { runStages } from "@/islands/run/run_stages.ts";
import { RANDOM_RUNS_MS_MAX, tryOtherSeeds } from "@/islands/run/try_other_seeds.ts";

const STAGES = parseStages(await Deno.readTextFile("exercises/raft-election/README.md"));

Deno.test("a failure that needs another seed counts for the stage of its run", () => {
  // Stage 2 has the check that this breaks, but only stage 3 has a run with a restart.
  const source = writeUpToStage(4).replace(
    'context.load("state"));',
    'context.load("state"));\nif (context.random() < 0.02) this.votedFor = null;',
  );
  let nowMs = 0;

  const { checks, failedSeed, stages } = runToEnd(runStages(
    suite,
    { stages: STAGES, current: 4 },
    {
      guest: createGuest(source, suite.exports),
      now: () => nowMs++,
      firstSeed: undefined,
      startMs: undefined,
    },
  )).result;

  assert.notEqual(failedSeed, undefined);
  assert.equal(stages.passedCount, 2);
  const failures = checks.filter(({ verdict }) => verdict !== "passed");
  assert.deepEqual(failures.map(({ name }) => name), ["one-vote-per-term"]);
  assert.ok(!checks.some(({ name }) => name === "stands-in-silence"));
});

/** Runs the public checks on a clock that advances by 1 ms for each seed. */
async function trySeeds(slug: string, source: string) {
  const { suite } = await import(`@/exercises/${slug}/examples.ts`);
  const guest = createGuest(source, suite.exports);
  let nowMs = 0;
  const options = { guest, now: () => nowMs++, firstSeed: undefined, startMs: 0 };
  const { result } = runToEnd(tryOtherSeeds(suite, runSuite(suite, guest, { seed: 1 }), options));
  return { failedSeed: result.failedSeed, nowMs };
}

Deno.test("a correct program passes long before the time is up", async () => {
  const source = await Deno.readTextFile("solutions/pncounter/solution.ts");

  assert.ok((await trySeeds("pncounter", source)).nowMs < RANDOM_RUNS_MS_MAX / 4);
});

Deno.test("the seeds are enough for a rare failure, in long runs and in short ones", async () => {
  const mutants = {
    "sharded-store": "unconfirmed_copy_is_preferred",
    "pncounter": "prefix_means_known",
  };
  for (const [slug, name] of Object.entries(mutants)) {
    assert.ok((await trySeeds(slug, await readMutant(slug, name))).failedSeed, name);
  }
});
