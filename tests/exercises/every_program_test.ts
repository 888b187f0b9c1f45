/**
 * All starters and unusual correct programs, and the wrong programs of both languages.
 * `programs_test.ts` has the solutions.
 */
import { readExerciseFolders } from "@/tools/check/exercise_folders.ts";
import { listTestPrograms } from "@/tools/check/grade_programs.ts";
import { testVerdicts } from "./test_verdicts.ts";

const programs = (await readExerciseFolders()).flatMap(listTestPrograms);
const pythonPrograms = (await readExerciseFolders(undefined, "python")).flatMap(listTestPrograms);
testVerdicts([
  ...programs.filter(({ kind }) => kind !== "solution"),
  ...pythonPrograms.filter(({ kind }) => kind === "wrong"),
]);
