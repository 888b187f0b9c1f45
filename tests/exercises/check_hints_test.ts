import assert from "node:assert/strict";
import { listCheckHints } from "@/engine/check_hints.ts";
import { NO_EXCEPTION } from "@/engine/no_exception.ts";
import type { Suite } from "@/engine/suite.ts";
import { LANGUAGES } from "@/languages/languages.ts";
import { listExercises } from "@/server/exercises/exercises.ts";
import { readLanguageFiles } from "@/server/exercises/language_files.ts";
import { findHintProblems } from "@/tools/check/find_hint_problems.ts";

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
  Object.entries(checkHints).map(([name, hints]) => ({ place: `${slug}: ${name}`, name, hints }))
);

async function readCheckNames(path: string): Promise<string[]> {
  const { suite } = await import(path) as { suite: Suite };
  return suite.checks.map(({ name }) => name);
}

Deno.test("every hint belongs to a check of its exercise, or of one that shares the hint", () => {
  const unused = HINTS.filter(({ name, hints }) =>
    !EXERCISES.some(({ checkHints, checkNames }) =>
      checkHints[name] === hints && checkNames.includes(name.split(": ")[0])
    )
  );

  assert.deepEqual(unused.map(({ place }) => place), []);
});

for (const { name: language } of LANGUAGES) {
  Deno.test(`every hint in ${language} is short, and can be shown`, async () => {
    const problems: string[] = [];
    for (const { slug } of EXERCISES) {
      const { checkHints = {} } = await readLanguageFiles(Deno.cwd(), slug, language) ?? {};
      // As lists, single strings must keep the limits too.
      const lists = Object.keys(checkHints).map((name) => [name, listCheckHints(checkHints, name)]);
      problems.push(
        ...findHintProblems(Object.fromEntries(lists)).map((text) => `${slug}: ${text}`),
      );
    }

    assert.deepEqual(problems, []);
  });
}

Deno.test("a hint that mentions a crash requires one", () => {
  const unconditional = EXERCISES.flatMap(({ checkHints }) =>
    Object.keys(checkHints).flatMap((name) => listCheckHints(checkHints, name))
  ).filter(({ text, when = [] }) =>
    /crash|power failure|restarted|(?:a|the) restart/i.test(text) &&
    !when.some((fact) => /crash|unsynced/.test(fact))
  );

  assert.deepEqual(unconditional, []);
});
