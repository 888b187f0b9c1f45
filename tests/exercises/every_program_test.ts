/** All starters, unusual correct programs and wrong programs. `programs_test.ts` has the solutions. */
import { readExerciseFolders } from "@/tools/check/exercise_folders.ts";
import { listTestPrograms } from "@/tools/check/grade_programs.ts";
import { testVerdicts } from "./test_verdicts.ts";

const programs = (await readExerciseFolders()).flatMap(listTestPrograms);
testVerdicts(programs.filter(({ kind }) => kind !== "solution"));
