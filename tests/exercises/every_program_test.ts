/** All starters, solutions, unusual correct programs and wrong programs. */
import { readExerciseFolders } from "@/tools/check/exercise_folders.ts";
import { listTestPrograms } from "@/tools/check/grade_programs.ts";
import { testVerdicts } from "./test_verdicts.ts";

testVerdicts((await readExerciseFolders()).flatMap(listTestPrograms));
