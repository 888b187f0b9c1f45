import assert from "node:assert/strict";
import { UNHASHED_EXERCISE_FILES } from "@/server/submissions/grader/hash_graders.ts";
import { isExerciseProgram, listSources, readSource } from "@/tools/sources/list_sources.ts";
import { scanImports } from "@/tools/sources/scan_imports.ts";

/** Files that run in a grading process or affect the verdict. */
const JUDGING = /^(?:engine|exercises|graders|lib\/judging|sandbox)\/(?!.*_test\.ts$)/;

function findUnhashedImports(path: string, source: string): string[] {
  return scanImports(source)
    .filter(({ specifier, isTypeOnly }) =>
      !isTypeOnly && /^[.@]/.test(specifier) &&
      UNHASHED_EXERCISE_FILES.includes(specifier.split("/").at(-1)!)
    )
    .map(({ specifier, line }) => `${path}:${line} runs ${specifier}, which no hash covers`);
}

Deno.test("no grader runs code that its hash leaves out", async () => {
  const paths = (await listSources()).filter((path) =>
    JUDGING.test(path) && !isExerciseProgram(path)
  );

  const complaints = await Promise.all(paths.map(async (path) => {
    return findUnhashedImports(path, await readSource(path));
  }));

  assert.ok(paths.includes("exercises/gcounter/replica.ts"));
  assert.deepEqual(complaints.flat(), []);
});

Deno.test("findUnhashedImports() reports imports that no hash covers, except for types", () => {
  const source = 'import type { A } from "./api.ts";\n' +
    'import { b } from "@/exercises/x/api.ts";\nimport text from "./README.md";\n';

  assert.deepEqual(findUnhashedImports("graders/x/grader.ts", source), [
    "graders/x/grader.ts:2 runs @/exercises/x/api.ts, which no hash covers",
    "graders/x/grader.ts:3 runs ./README.md, which no hash covers",
  ]);
});
