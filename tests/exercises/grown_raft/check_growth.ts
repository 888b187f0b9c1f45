import { listFailures, readStages, runInStages } from "../stages/run_in_stages.ts";
import assert from "node:assert/strict";
import type { LanguageName } from "@/languages/languages.ts";
import { growRaft } from "./grow_raft.ts";

export function defineGrowthTests(language: LanguageName, slugs: readonly string[]): void {
  for (const slug of slugs) {
    Deno.test(`${slug} in ${language}: a growing program passes exactly the stages that it has written`, async () => {
      // The election has already saved the term and the vote.
      const first = slug === "raft-persistence" ? 2 : 0;
      for (let stage = first; stage <= readStages(slug).length; stage++) {
        const source = growRaft(language, slug, stage);

        const result = await runInStages(slug, { source, language, current: Math.max(1, stage) });

        assert.equal(result.passedCount, stage, `stage ${stage}: ${listFailures(result.checks)}`);
        assert.equal(result.warnings, undefined);
      }
    });
  }
}
