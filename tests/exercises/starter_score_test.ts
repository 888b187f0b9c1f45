import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { runSuite } from "@/engine/run_suite.ts";
import type { Suite } from "@/engine/suite.ts";
import { HIDDEN_SUITE_SEED } from "@/server/submissions/grader/grader.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";

for await (const { name: slug, isDirectory } of Deno.readDir("graders")) {
  if (!isDirectory) continue;
  Deno.test(`the unchanged starter of ${slug} gets no points`, async () => {
    const { suite } = await import(`@/graders/${slug}/grader.ts`) as { suite: Suite };
    const starter = await Deno.readTextFile(`exercises/${slug}/starter.ts`);

    const { score, checks } = runSuite(suite, createGuest(starter, suite.exports), {
      seed: HIDDEN_SUITE_SEED,
    });

    assert.equal(score, 0);
    const names = suite.checks.map(({ name }) => name);
    const unknown = Object.keys(suite.penalties ?? {}).filter((name) => !names.includes(name));
    assert.deepEqual(unknown, [], "penalties names checks that do not exist");
    const passed = checks.filter(({ verdict }) => verdict === "passed").map(({ name }) => name);
    assert.deepEqual(suite.passedByStarter ?? [], passed.slice(1), "passedByStarter is not right");
  });
}
