import { ROOT } from "@/files/root.ts";
import { getLanguage, LANGUAGES } from "@/languages/languages.ts";
import { SHORT_CPU_LIMITS } from "@/sandbox/limits.ts";
import type { MadeQuestions } from "@/sandbox/questions/question.ts";
import { listExercises } from "@/server/exercises/exercises.ts";
import { hasQuestions, QUESTION_COUNTS } from "@/server/exercises/program_question.ts";
import { openQuestionMaker } from "@/server/submissions/questions/question_maker.ts";
import { readExerciseFolders } from "../../check/exercise_folders.ts";
import { listTestPrograms } from "../../check/grade_programs.ts";
import { type Benchmark, median } from "../benchmark.ts";
import type { Extent } from "../benchmark_exercise.ts";
import { compareWithCpuLimit } from "../compare_with_cpu_limit.ts";

/** Makes a checkoff's questions in the sandbox, for each solution, and for "all" each variant too. */
export async function measureBenchmarks(extent: Extent): Promise<[string, Benchmark][]> {
  const slugs = (await listExercises(ROOT)).filter(hasQuestions).map(({ slug }) => slug);
  const kinds = extent === "all" ? ["solution", "variant"] : ["solution"];
  const makeQuestions = openQuestionMaker({ root: ROOT });
  const count = QUESTION_COUNTS.checkoff;
  const benchmarks: [string, Benchmark][] = [];
  for (const { name: language } of LANGUAGES) {
    const programs = (await readExerciseFolders(slugs, language)).flatMap(listTestPrograms)
      .filter(({ kind }) => kinds.includes(kind));
    const made: MadeQuestions[] = [];
    for (const [seed, { slug, source }] of programs.entries()) {
      made.push(await makeQuestions({ slug, source, language, seed, count }));
    }
    const seconds = made.map(({ cpuMs }) => cpuMs / 1_000);
    const method = `${programs.length} correct programs, each with a seed of its own.`;
    const counts = made.map(({ questions }) => questions.length);
    const limitSeconds = SHORT_CPU_LIMITS.cpuSeconds * getLanguage(language).cpuFactor;
    const add = (name: string, benchmark: Benchmark) =>
      benchmarks.push([`questions-${language}-${name}`, benchmark]);
    add("fewest", { unit: "questions", method, measure: () => Math.min(...counts) });
    add("asked", {
      unit: "% of programs",
      target: { atLeast: 80 },
      method,
      measure: () => 100 * counts.filter((each) => each > 0).length / counts.length,
    });
    add("median", { unit: "s of CPU time", method, measure: () => median(seconds) });
    add("slowest", { unit: "s of CPU time", method, measure: () => Math.max(...seconds) });
    add("slowest-to-limit", compareWithCpuLimit(Math.max(...seconds) / limitSeconds, method));
  }
  return benchmarks;
}
