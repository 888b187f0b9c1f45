import { ROOT } from "@/files/root.ts";
import { openGrader } from "@/server/submissions/grader/grader.ts";
import { type Benchmark, median } from "../benchmark.ts";
import { benchmarkPython, type Extent, PYTHON_RATIO_TARGETS } from "../benchmark_exercise.ts";

/** With single pairs, the median can reach 3, so a sample finds only larger changes. */
const MEDIAN_RATIO_MAX = { all: 2.7, sample: 3.3 };

/** Compares the CPU time of each exercise's solution in Python with that in TypeScript. */
export async function measureBenchmarks(extent: Extent): Promise<[string, Benchmark][]> {
  const ratios = new Map<string, number>();
  const ofExercises: [string, Benchmark][] = [];
  const grader = await openGrader({ root: ROOT });
  try {
    for (const slug of grader.slugs) {
      const python = await benchmarkPython(grader, slug, extent);
      if (python === undefined) continue;
      ratios.set(slug, python.ratio);
      if (extent === "sample") ofExercises.push(...python.benchmarks);
    }
  } finally {
    await grader.close();
  }
  const [slowestSlug, slowest] = [...ratios].sort((one, other) => other[1] - one[1])[0];
  const method = "CPU time of both child processes for each exercise's solution.";
  return [
    ...ofExercises,
    ["python-median", {
      unit: "times TypeScript",
      target: { atMost: MEDIAN_RATIO_MAX[extent] },
      method: `${method} The median of ${ratios.size} exercises.`,
      measure: () => median([...ratios.values()]),
    }],
    ["python-slowest", {
      unit: `times TypeScript (${slowestSlug})`,
      target: PYTHON_RATIO_TARGETS[extent],
      method: `${method} The slowest exercise.`,
      measure: () => slowest,
    }],
  ];
}
