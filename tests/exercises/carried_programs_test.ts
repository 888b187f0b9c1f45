/** Carries every right program one part forward. */
import { readStages, runInStages } from "./stages/run_in_stages.ts";
import assert from "node:assert/strict";
import { NO_EXCEPTION } from "@/engine/no_exception.ts";
import { LANGUAGES } from "@/languages/languages.ts";
import { listExercises } from "@/server/exercises/exercises.ts";
import { checkProgramTypes } from "@/tools/check/check_types.ts";
import { readExerciseFolders } from "@/tools/check/exercise_folders.ts";
import { listCorrectPrograms } from "@/tools/mutants/correct_programs.ts";

/** The election's task warns of both designs. */
const NEED_ADDED_FIELDS = { "raft-replication typescript": ["variants/calls_with_ids"] };
const HAVE_HANDLER_TABLES = { "raft-snapshots": ["variants/polling"] };

async function listPrograms(slug, language) {
  return listCorrectPrograms((await readExerciseFolders([slug], language))[0]);
}

for (
  const { slug, continues } of (await listExercises(Deno.cwd())).filter((each) => each.continues)
) {
  Deno.test(`${slug}: right programs of the part before have no type errors`, async () => {
    const programs = (await listPrograms(continues, "typescript"))
      .filter(({ name }) => !HAVE_HANDLER_TABLES[slug]?.includes(name))
      .map(({ name, text }) => ({
        path: name,
        slug,
        kind: "carried",
        source: text.replaceAll(`@/exercises/${continues}/`, "./"),
      }));

    assert.deepEqual(await checkProgramTypes(programs), []);
  });

  const current = readStages(slug).length;
  for (const { name: language } of current === 0 ? [] : LANGUAGES) {
    Deno.test(`${slug} in ${language}: right programs of the part before fail a rule, and do not throw`, async () => {
      const throwing = [];
      for (const { name, text: source } of await listPrograms(continues, language)) {
        const { verdict, checks, warnings } = await runInStages(slug, {
          source,
          language,
          current,
        });

        assert.deepEqual([verdict, warnings], ["failed", undefined], name);
        if (checks.some((each) => each.name === NO_EXCEPTION.name && each.verdict === "failed")) {
          throwing.push(name);
        }
      }

      assert.deepEqual(throwing, NEED_ADDED_FIELDS[`${slug} ${language}`] ?? []);
    });
  }
}
