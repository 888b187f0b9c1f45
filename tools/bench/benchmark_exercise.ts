import { ROOT } from "@/files/root.ts";
import { type Grader, openGrader } from "@/server/submissions/grader/grader.ts";
import type { SubmissionVerdict } from "@/server/submissions/grader/verdict.ts";
import type { GradingCpuMs } from "@/server/submissions/grader/verify_verdict.ts";
import { readExerciseFolders } from "../check/exercise_folders.ts";
import { listTestPrograms, type TestProgram } from "../check/grade_programs.ts";
import { type Benchmark, median } from "./benchmark.ts";
import { measureChildrenMb } from "./measure_children_mb.ts";

/** How many programs are graded: all wrong ones take a minute or more for each exercise. */
export type Extent = "all" | "sample";

/** Number of times the solution is graded, and maximum number of wrong programs. */
const GRADINGS: Readonly<Record<Extent, { rounds: number; wrongMax: number }>> = {
  all: { rounds: 3, wrongMax: Infinity },
  sample: { rounds: 1, wrongMax: 2 },
};
/** Judged only with several rounds, since single pairs differ by up to a half. */
export const PYTHON_RATIO_TARGETS = { all: { atMost: 4.5 }, sample: undefined };
/** The largest solution takes 190 to 200 MB, depending on when V8 collects garbage. */
const PYTHON_MB_MAX = 220;

/** Runs all benchmarks of one exercise. Returns them by name. They share the same graded programs. */
export async function benchmarkExercise(
  slug: string,
  extent: Extent,
): Promise<[string, Benchmark][]> {
  const programs = (await readExerciseFolders([slug])).flatMap(listTestPrograms);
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
    // In a sample, `benchmarks/python.ts` yields these figures for all exercises.
    const python = extent === "all" ? await benchmarkPython(grader, slug, extent) : undefined;
    const benchmarks = [
      ...createTimeBenchmarks(passingVerdicts, failingVerdicts),
      ...createRateBenchmarks(passingVerdicts),
    ].map(([name, benchmark]): [string, Benchmark] => [`${slug}-${name}`, benchmark]);
    return [...python?.benchmarks ?? [], ...benchmarks];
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
    let cpu: GradingCpuMs | undefined;
    const verdict = await grader.grade(slug, source, { language, onCpu: (ms) => cpu = ms });
    const expectedVerdict = kind === "wrong" ? "failed" : "passed";
    if (cpu === undefined || verdict.verdict !== expectedVerdict) {
      throw new Error(`${path} ${verdict.verdict}: expected ${expectedVerdict}`);
    }
    timedVerdicts.push({ verdict, cpuMs: cpu.first + cpu.second });
  }
  return timedVerdicts;
}

/** Compares the solution in Python with that in TypeScript, if the exercise has one. */
export async function benchmarkPython(
  grader: Grader,
  slug: string,
  extent: Extent,
): Promise<{ ratio: number; benchmarks: [string, Benchmark][] } | undefined> {
  const folders = [
    ...await readExerciseFolders([slug], "python"),
    ...await readExerciseFolders([slug]),
  ];
  const pair = folders.flatMap(listTestPrograms).filter(({ kind }) => kind === "solution");
  if (pair.length < 2) return undefined;
  // The languages take turns, since the speed of a shared machine changes within minutes.
  const rounds: { ratio: number; peakMb: number }[] = [];
  while (rounds.length < GRADINGS[extent].rounds) {
    const { result: [python], peakMb } = await measureChildrenMb(() =>
      gradeEach(grader, [pair[0]])
    );
    const [typeScript] = await gradeEach(grader, [pair[1]]);
    rounds.push({ ratio: python.cpuMs / typeScript.cpuMs, peakMb });
  }
  const ratio = median(rounds.map((round) => round.ratio));
  const benchmarks: [string, Benchmark][] = [
    [`${slug}-python-verdict`, {
      unit: "times TypeScript",
      target: PYTHON_RATIO_TARGETS[extent],
      method:
        `CPU time of both child processes for the solution, median of ${rounds.length} pairs.`,
      measure: () => ratio,
    }],
    [`${slug}-python-memory`, {
      unit: "MB",
      target: { atMost: PYTHON_MB_MAX },
      method: "The largest resident size of a child process that grades the solution, by `ps`.",
      measure: () => Math.max(...rounds.map(({ peakMb }) => peakMb)),
    }],
  ];
  return { ratio, benchmarks };
}

const CPU_TIME_METHOD =
  "CPU time of a cold child process, close to the elapsed time on one idle core: start, " +
  "stripping, instrumenting, all hidden checks";

function createTimeBenchmarks(
  passing: readonly TimedVerdict[],
  failing: readonly TimedVerdict[],
): [string, Benchmark][] {
  const failingMs = failing.map(({ cpuMs }) => cpuMs);
  const failingMethod = `${CPU_TIME_METHOD}, shrinking each counterexample`;
  return [
    ["verdict", {
      unit: "ms",
      method: `${CPU_TIME_METHOD}. The solution, median of ${passing.length}.`,
      measure: () => median(passing.map(({ cpuMs }) => cpuMs)),
    }],
    ["failing-verdict", {
      unit: "ms",
      method: `${failingMethod}. Median of ${failing.length} wrong programs.`,
      measure: () => median(failingMs),
    }],
    ["failing-verdict-worst", {
      unit: "ms",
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
