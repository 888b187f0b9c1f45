/**
 * Runs the hidden suites with the project's own programs and compares their verdicts with the
 * expected ones. A full run takes all programs. Other runs take each exercise's solution, and its
 * first and last wrong program.
 */
import assert from "node:assert/strict";
import { IS_FULL_RUN } from "@/tests/support/full_run.ts";
import { readExerciseFolders } from "@/tools/check/exercise_folders.ts";
import { listTestPrograms, type TestProgram } from "@/tools/check/grade_programs.ts";
import { startProgramCheckers } from "@/tools/check/judge_programs.ts";

/** Enough programs to keep all workers busy, and few enough for less than a minute of CPU time. */
const PROGRAMS_PER_TEST = 20;

function chooseSample(programs: readonly TestProgram[]): TestProgram[] {
  const wrong = programs.filter(({ kind }) => kind === "wrong");
  return programs.filter((program) =>
    program.kind === "solution" || program === wrong[0] || program === wrong.at(-1)
  );
}

const programs = (await readExerciseFolders()).map(listTestPrograms)
  .flatMap((programs) => IS_FULL_RUN ? programs : chooseSample(programs));

const programCheckers = startProgramCheckers();
Deno.test.afterAll(programCheckers.close);

for (let first = 0; first < programs.length; first += PROGRAMS_PER_TEST) {
  const batch = programs.slice(first, first + PROGRAMS_PER_TEST);
  const slugs = [...new Set(batch.map(({ slug }) => slug))].join(", ");

  Deno.test(`programs ${first + 1} to ${first + batch.length} get the right verdict: ${slugs}`, async () => {
    const checked = await programCheckers.checkPrograms(batch);

    assert.deepEqual(checked.flatMap(({ complaints }) => complaints), []);
  });
}
