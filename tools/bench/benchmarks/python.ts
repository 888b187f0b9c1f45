import { ROOT } from "@/lib/root.ts";
import { openGrader } from "@/server/submissions/grader/grader.ts";
import { readExerciseFolders } from "../../check/exercise_folders.ts";
import { listTestPrograms, type TestProgram } from "../../check/grade_programs.ts";
import { type Benchmark, median } from "../benchmark.ts";
import { type Extent, gradeEach, PYTHON_CPU_RATIO_MAX } from "../benchmark_exercise.ts";

const ROUNDS: Readonly<Record<Extent, number>> = { all: 3, sample: 1 };
const MEDIAN_RATIO_MAX = 2.7;

/** Compares the CPU time of each exercise's solution in Python with that in TypeScript. */
export async function measureBenchmarks(extent: Extent): Promise<[string, Benchmark][]> {
  const originals = findSolutions(await readExerciseFolders());
  const ratios = new Map<string, number>();
  const grader = await openGrader({ root: ROOT });
  try {
    for (const solution of findSolutions(await readExerciseFolders(undefined, "python"))) {
      const pair = [solution, originals.find(({ slug }) => slug === solution.slug)!];
      // The languages take turns, since the speed of a shared machine changes within minutes.
      const rounds: number[] = [];
      while (rounds.length < ROUNDS[extent]) {
        const [python, typeScript] = await gradeEach(grader, pair);
        rounds.push(python.cpuMs / typeScript.cpuMs);
      }
      ratios.set(solution.slug, median(rounds));
    }
  } finally {
    await grader.close();
  }
  const [slowestSlug, slowest] = [...ratios].sort((one, other) => other[1] - one[1])[0];
  const unit = "times TypeScript";
  const method =
    "CPU time of both child processes for each exercise's solution, in the median of " +
    `${ROUNDS[extent]} pairs.`;
  return [
    ["python-median", {
      unit,
      target: { atMost: MEDIAN_RATIO_MAX },
      method: `${method} The median of ${ratios.size} exercises.`,
      measure: () => median([...ratios.values()]),
    }],
    ["python-slowest", {
      unit: `${unit} (${slowestSlug})`,
      target: { atMost: PYTHON_CPU_RATIO_MAX },
      method: `${method} The slowest exercise.`,
      measure: () => slowest,
    }],
  ];
}

function findSolutions(folders: Parameters<typeof listTestPrograms>[0][]): TestProgram[] {
  return folders.flatMap(listTestPrograms).filter(({ kind }) => kind === "solution");
}
