import assert from "node:assert/strict";
import { listExercises } from "@/server/exercises/exercises.ts";
import type { Suite } from "@/engine/suite.ts";

async function readCheckNames(path: string): Promise<string[]> {
  const { suite } = await import(path) as { suite: Suite };
  return suite.checks.map(({ name }) => name);
}

Deno.test("each public check has a hint, and each hint a check", async () => {
  for (const { slug, checkHints = {} } of await listExercises(Deno.cwd())) {
    const publicNames = await readCheckNames(`@/exercises/${slug}/examples.ts`);
    const names = [...publicNames, ...await readCheckNames(`@/graders/${slug}/grader.ts`)];
    const hinted = Object.keys(checkHints);

    assert.deepEqual(publicNames.filter((name) => !hinted.includes(name)), [], slug);
    assert.deepEqual(hinted.filter((name) => !names.includes(name)), [], slug);
  }
});
