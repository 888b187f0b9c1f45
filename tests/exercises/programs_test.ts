/** Each exercise's solution, and its first and last wrong program. */
import { readExerciseFolders } from "@/tools/check/exercise_folders.ts";
import { listTestPrograms, type TestProgram } from "@/tools/check/grade_programs.ts";
import { testVerdicts } from "./test_verdicts.ts";

function chooseSample(programs: readonly TestProgram[]): TestProgram[] {
  const wrong = programs.filter(({ kind }) => kind === "wrong");
  return programs.filter((program) =>
    program.kind === "solution" || program === wrong[0] || program === wrong.at(-1)
  );
}

testVerdicts((await readExerciseFolders()).map(listTestPrograms).flatMap(chooseSample));
