import assert from "node:assert/strict";
import { NO_EXCEPTION } from "@/engine/run_suite.ts";
import type { Suite } from "@/engine/suite.ts";
import { findCheckHint } from "@/lib/check_hints/check_hints.ts";
import { listExercises } from "@/server/exercises/exercises.ts";

const SENTENCES_MAX = 5;

const EXERCISES = await Promise.all(
  (await listExercises(Deno.cwd())).map(async ({ slug, checkHints = {} }) => ({
    slug,
    checkHints,
    checkNames: [
      NO_EXCEPTION.name,
      ...await readCheckNames(`@/exercises/${slug}/examples.ts`),
      ...await readCheckNames(`@/graders/${slug}/grader.ts`),
    ],
  })),
);

const HINTS = EXERCISES.flatMap(({ slug, checkHints }) =>
  Object.entries(checkHints).map(([name, text]) => ({ place: `${slug}: ${name}`, name, text }))
);

async function readCheckNames(path: string): Promise<string[]> {
  const { suite } = await import(path) as { suite: Suite };
  return suite.checks.map(({ name }) => name);
}

Deno.test("every check, public or hidden, has a hint", () => {
  const missing = EXERCISES.flatMap(({ slug, checkHints, checkNames }) =>
    checkNames.filter((name) => name !== NO_EXCEPTION.name && !findCheckHint(checkHints, name)).map(
      (name) => `${slug}: ${name}`,
    )
  );

  assert.deepEqual(missing, []);
});

Deno.test("every hint belongs to a check of its exercise, or of one that shares the hint", () => {
  const unused = HINTS.filter(({ name, text }) =>
    !EXERCISES.some(({ checkHints, checkNames }) =>
      checkHints[name] === text && checkNames.includes(name.split(": ")[0])
    )
  );

  assert.deepEqual(unused.map(({ place }) => place), []);
});

Deno.test("a hint has at most five sentences, and closes its backticks", () => {
  const malformed = HINTS.filter(({ text }) =>
    text.split(/[.?!] /).length > SENTENCES_MAX || text.split("`").length % 2 === 0
  );

  assert.deepEqual(malformed.map(({ place }) => place), []);
});
