/** Tests the project's own tests: they pass right programs, and explain the classic bugs. */
import assert from "node:assert/strict";
import { LANGUAGES } from "@/languages/languages.ts";
import { applyEdits } from "@/server/exercises/apply_edits.ts";
import { readExerciseFolders } from "@/tools/check/exercise_folders.ts";
import { listCorrectPrograms } from "@/tools/mutants/correct_programs.ts";
import { CHANGES } from "./changes.ts";
import { openProject, readSolutions } from "./run_project.ts";

/** Designs that are far from our solutions. `all_variants_test.ts` has all others. */
const SAMPLE = {
  typescript: { "raft-persistence": "wakes_up_as_leader", "raft-kv": "any_node_reads" },
  python: { "raft-persistence": "journal_of_changes", "raft-kv": "tickets_and_tuples" },
};

Deno.test("a rejected promise fails the tests, also in a run that another core plays first", async () => {
  await using project = await openProject(readSolutions(LANGUAGES[0]));
  const path = `${project.cwd}/test/attempt.ts`;
  const edit = ["play(sim,", "if (seed === 100) Promise.reject(new Error('Late.'));\nplay(sim,"];
  await Deno.writeTextFile(path, applyEdits(await Deno.readTextFile(path), [edit]));

  // This is the smallest number of seeds that two cores share.
  const { code, output } = await project.test("SEEDS=100 npm test");

  assert.match(output, /Error: Late\./);
  assert.equal(code, 1);
});

for (const language of LANGUAGES) {
  Deno.test(`the tests in ${language.title} pass other designs`, async () => {
    const [raft, store] = await Promise.all(
      Object.entries(SAMPLE[language.name]).map(async ([slug, variant]) => {
        const [folders] = await readExerciseFolders([slug], language.name);
        return listCorrectPrograms(folders).find(({ name }) => name === `variants/${variant}`).text;
      }),
    );
    await using project = await openProject({ language: language.name, raft, store });

    assert.equal((await project.test()).code, 0, project.text());
  });

  for (const [name, { expected, [language.name]: files }] of Object.entries(CHANGES)) {
    Deno.test(`the tests in ${language.title} judge ${name}`, async () => {
      await using project = await openProject(readSolutions(language));
      for (const [file, edits] of Object.entries(files)) {
        const path = `${project.cwd}/${file}${language.extension}`;
        await Deno.writeTextFile(path, applyEdits(await Deno.readTextFile(path), edits));
      }

      const { code, output } = await project.test();

      assert.match(output, expected);
      assert.equal(code, output.startsWith("No rule was broken") ? 0 : 1);
      assert.ok(output.split("\n").length <= 28, output);
      if (code === 0) return;
      const repeated = await project.test(output.match(/^Repeat this run: (.+)/m)[1]);
      assert.ok(repeated.output.endsWith(output), repeated.output);
    });
  }
}
