import { listFailures, STAGED_SLUGS } from "./run_in_stages.ts";
import assert from "node:assert/strict";
import { runSuite } from "@/engine/run_suite.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { readWalkthrough, writeUpToStage } from "./write_up_to_stage.ts";
import { loadHiddenSuite } from "@/server/exercises/load_suites.ts";

for (const slug of STAGED_SLUGS) {
  Deno.test(`${slug}: a program that follows all stages passes the hidden checks`, async () => {
    const suite = await loadHiddenSuite(slug);
    const source = writeUpToStage(Infinity, slug, await readWalkthrough(slug));

    const { checks } = runSuite(suite, createGuest(source, suite.exports), { seed: 1 });

    assert.deepEqual(listFailures(checks), []);
  });
}
