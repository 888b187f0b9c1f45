import { listExercises } from "@/server/exercises/exercises.ts";
import type { Exercise } from "@/engine/exercise_files.ts";
import { type Grader, openGrader } from "@/server/submissions/grader/grader.ts";
import type { SubmissionVerdict } from "@/server/submissions/grader/verdict.ts";
import { readExerciseFolders } from "../check/exercise_folders.ts";
import { listTestPrograms, type TestProgram } from "../check/grade_programs.ts";
import { ROOT } from "@/lib/root.ts";
import { type Benchmark, median } from "./benchmark.ts";
import { measureChildrenMb } from "./measure_children_mb.ts";

/** How many programs are graded: all wrong ones take a minute or more for each exercise. */
export type Extent = "all" | "sample";

/** Number of times the solution is graded, and maximum number of wrong programs. */
const GRADINGS: Readonly<Record<Extent, { rounds: number; wrongMax: number }>> = {
  all: { rounds: 3, wrongMax: Infinity },
  sample: { rounds: 1, wrongMax: 2 },
};
/** Maximum CPU time for grading a solution, by the exercise's unit. */
const PASSING_CPU_MS_MAX: Readonly<Record<Exercise["unit"], number>> = {
  Clocks: 2_000,
  CRDTs: 2_000,
  Raft: 8_000,
  Services: 4_000,
  "Judge it": 2_000,
};
const FAILING_CPU_MS_MAX = 4_000;
export const PYTHON_CPU_RATIO_MAX = 4.5;
const PYTHON_MB_MAX = 200;

/** Runs all benchmarks of one exercise. Returns them by name. They share the same graded programs. */
export async function benchmarkExercise(
  slug: string,
  extent: Extent,
): Promise<[string, Benchmark][]> {
  const [exercises, folders] = await Promise.all([listExercises(ROOT), readExerciseFolders()]);
  const { unit } = exercises.find((exercise) => exercise.slug === slug)!;
  const programs = listTestPrograms(folders.find((each) => each.slug === slug)!);
  const solution = programs.find(({ kind }) => kind === "solution")!;
  const { rounds, wrongMax } = GRADINGS[extent];
  const wrongPrograms = programs.filter(({ kind }) => kind === "wrong");
  const stride = Math.max(1, Math.ceil(wrongPrograms.length / wrongMax));
  const grader = await openGrader({ root: ROOT, slugs: [slug] });
  try {
    const passingVerdicts = await gradeEach(grader, Array(rounds).fill(solution));
    const failingVerdicts = await gradeEach(
      grader,
      wrongPrograms.filter((_, index) => index % stride === 0),
    );
    const pythonBenchmarks = await benchmarkPython(grader, slug, passingVerdicts);
    return [
      ...pythonBenchmarks,
      ...createTimeBenchmarks(passingVerdicts, failingVerdicts, PASSING_CPU_MS_MAX[unit]),
      ...createRateBenchmarks(passingVerdicts),
    ].map(([name, benchmark]) => [`${slug}-${name}`, benchmark]);
  } finally {
    await grader.close();
  }
}

interface TimedVerdict {
  readonly verdict: SubmissionVerdict;
  readonly cpuMs: number;
}

/** Grades programs one after the other, each in a new child process. */
export async function gradeEach(
  grader: Grader,
  programs: readonly TestProgram[],
): Promise<TimedVerdict[]> {
  const timedVerdicts: TimedVerdict[] = [];
  for (const { slug, source, language, path, kind } of programs) {
    let cpuMs: number | undefined;
    const verdict = await grader.grade(slug, source, {
      language,
      onCpu: ({ first, second }) => cpuMs = first + second,
    });
    const expectedVerdict = kind === "wrong" ? "failed" : "passed";
    if (cpuMs === undefined || verdict.verdict !== expectedVerdict) {
      throw new Error(`${path} ${verdict.verdict}: expected ${expectedVerdict}`);
    }
    timedVerdicts.push({ verdict, cpuMs });
  }
  return timedVerdicts;
}

/** Grades the solution in Python as often as that in TypeScript, if the exercise has one. */
async function benchmarkPython(
  grader: Grader,
  slug: string,
  typeScriptVerdicts: readonly TimedVerdict[],
): Promise<[string, Benchmark][]> {
  const programs = (await readExerciseFolders([slug], "python")).flatMap(listTestPrograms);
  const solution = programs.find(({ kind }) => kind === "solution");
  if (solution === undefined) return [];
  const { result: verdicts, peakMb } = await measureChildrenMb(() =>
    gradeEach(grader, typeScriptVerdicts.map(() => solution))
  );
  const medianMs = (timed: readonly TimedVerdict[]) => median(timed.map(({ cpuMs }) => cpuMs));
  return [
    ["python-verdict", {
      unit: "times TypeScript",
      target: { atMost: PYTHON_CPU_RATIO_MAX },
      method: `CPU time of both child processes for the solution, medians of ${verdicts.length}.`,
      measure: () => medianMs(verdicts) / medianMs(typeScriptVerdicts),
    }],
    ["python-memory", {
      unit: "MB",
      target: { atMost: PYTHON_MB_MAX },
      method: "The largest resident size of a child process that grades the solution, by `ps`.",
      measure: () => peakMb,
    }],
  ];
}

const CPU_TIME_METHOD =
  "CPU time of a cold child process, close to the elapsed time on one idle core: start, " +
  "stripping, instrumenting, all hidden checks";

function createTimeBenchmarks(
  passing: readonly TimedVerdict[],
  failing: readonly TimedVerdict[],
  passingMs: number,
): [string, Benchmark][] {
  const failingMs = failing.map(({ cpuMs }) => cpuMs);
  const failingMethod = `${CPU_TIME_METHOD}, shrinking each counterexample`;
  return [
    ["verdict", {
      unit: "ms",
      target: { atMost: passingMs },
      method: `${CPU_TIME_METHOD}. The solution, median of ${passing.length}.`,
      measure: () => median(passing.map(({ cpuMs }) => cpuMs)),
    }],
    ["failing-verdict", {
      unit: "ms",
      target: { atMost: FAILING_CPU_MS_MAX },
      method: `${failingMethod}. Median of ${failing.length} wrong programs.`,
      measure: () => median(failingMs),
    }],
    ["failing-verdict-worst", {
      unit: "ms",
      target: { atMost: FAILING_CPU_MS_MAX },
      method: `${failingMethod}. The slowest of ${failing.length} wrong programs.`,
      measure: () => Math.max(...failingMs),
    }],
  ];
}

function createRateBenchmarks(passing: readonly TimedVerdict[]): [string, Benchmark][] {
  return (["schedules", "events", "states"] as const).map((statistic) => [statistic, {
    unit: `${statistic}/s`,
    method: `Of the whole hidden suite on the solution, a second of CPU time. ${CPU_TIME_METHOD}.`,
    measure: () =>
      median(passing.map(({ verdict, cpuMs }) => verdict.stats[statistic] / (cpuMs / 1_000))),
  }]);
}
