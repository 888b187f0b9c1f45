import { readExerciseFolders } from "../check/exercise_folders.ts";
import { startSite } from "@/tests/server/start_site.ts";
import { findPostgres, startPostgres } from "../test/start_postgres.ts";
import { type Benchmark, median } from "./benchmark.ts";
import type { Extent } from "./benchmark_exercise.ts";
import { createProgramMix, PROGRAM_MIX_TEXT } from "./program_mix.ts";
import { MissingProgramError } from "./require_program.ts";
import {
  type LoadMeasurements,
  type SimulatedLoad,
  simulateLearners,
} from "./simulate_learners.ts";

const SLUG = "vector-clock";
const SUBMISSION_COUNTS: Readonly<Record<Extent, number>> = { all: 200, sample: 100 };
const SUBMISSIONS_PER_SECOND = 5;

/**
 * Measures the whole site under load: a server as `start` runs it, and simulated learners in
 * another process on the same machine. Returns all benchmarks by name.
 */
export async function benchmarkLoad(
  extent: Extent,
  settings: Readonly<Record<string, string>> = {},
): Promise<[string, Benchmark][]> {
  const load = await createRealisticLoad(SUBMISSION_COUNTS[extent]);
  const site = await startSite(undefined, { SUBMISSIONS_PER_MINUTE: "1000", ...settings });
  try {
    const measurements = await simulateLearners({ site, load, measuresServer: true });
    return createLoadBenchmarks(load, measurements, site.printed());
  } finally {
    await site.stop();
  }
}

/** Like `benchmarkLoad`, with a PostgreSQL server on this machine that syncs every commit to disk. */
export async function benchmarkLoadOnPostgres(extent: Extent): Promise<[string, Benchmark][]> {
  const programs = await findPostgres();
  if ("advice" in programs) throw new MissingProgramError(programs.advice);
  const server = await startPostgres(programs, { isDurable: true });
  try {
    const benchmarks = await benchmarkLoad(extent, { DATABASE_URL: server.url });
    return benchmarks.map(([name, benchmark]) => [`postgres-${name}`, benchmark]);
  } finally {
    await server.stop();
  }
}

/** Submissions per second in `benchmarkLongLoad`. */
const LONG_LOAD_SUBMISSIONS_PER_SECOND = 10;

/**
 * Measures whether a server's memory stays constant over many submissions. The programs do not
 * parse, so the child processes have little to do, while the server does all of its work: storing,
 * queueing, starting a child process, storing a verdict, and updating a page.
 */
export async function benchmarkLongLoad(submissions: number): Promise<[string, Benchmark][]> {
  const site = await startSite(undefined, { SUBMISSIONS_PER_MINUTE: "100000" });
  try {
    const load: SimulatedLoad = {
      learners: 200,
      submissionsPerSecond: LONG_LOAD_SUBMISSIONS_PER_SECOND,
      submissions,
      pagesPerSecond: LONG_LOAD_SUBMISSIONS_PER_SECOND,
      slug: SLUG,
      mix: [{ part: 1, sources: ["export function (\n"] }],
      seed: 20_131_101,
    };
    const measurements = await simulateLearners({ site, load, measuresServer: true });
    return createLongLoadBenchmarks(load, measurements);
  } finally {
    await site.stop();
  }
}

function createLongLoadBenchmarks(
  { learners, submissions }: SimulatedLoad,
  measurements: LoadMeasurements,
): [string, Benchmark][] {
  const method =
    `${submissions} programs that do not parse, by ${learners} learners, each with a ` +
    `draft before and a page that follows, ${LONG_LOAD_SUBMISSIONS_PER_SECOND} a second; the middle of a tenth of all samples.`;
  const { memoryMb, failures } = measurements;
  const samplesPerTenth = Math.ceil(memoryMb.length / 10);
  // Skip the first tenth, in which caches fill and code is compiled.
  const earlyMb = median(memoryMb.slice(samplesPerTenth, 2 * samplesPerTenth));
  const lateMb = median(memoryMb.slice(-samplesPerTenth));
  const judge = (value: number, unit: "MB" | "requests", atMost: number): Benchmark => ({
    unit,
    target: { atMost },
    method,
    measure: () => value,
  });
  return [
    ["load-long-memory-max", judge(Math.max(...memoryMb), "MB", 300)],
    ["load-long-memory-growth", judge(lateMb - earlyMb, "MB", 20)],
    ["load-long-failures", judge(failures.length, "requests", 0)],
  ];
}

async function createRealisticLoad(submissions: number): Promise<SimulatedLoad> {
  const [folders] = await readExerciseFolders([SLUG]);
  return {
    learners: 200,
    submissionsPerSecond: SUBMISSIONS_PER_SECOND,
    submissions,
    pagesPerSecond: 10,
    slug: SLUG,
    mix: createProgramMix(folders),
    seed: 20_131_101,
  };
}

/** Reads the duration of each phase, or the CPU time of child processes, from the server's log. */
function readPhaseTimes(
  log: string,
  field: "times" | "cpuMs",
  event = "graded",
): Map<string, number[]> {
  const valuesByPhase = new Map<string, number[]>();
  for (const line of log.split("\n").filter((text) => text.includes(`"event":"${event}"`))) {
    const msByPhase = JSON.parse(line)[field] as Record<string, number> | undefined;
    for (const [name, ms] of Object.entries(msByPhase ?? {})) {
      valuesByPhase.set(name, [...valuesByPhase.get(name) ?? [], ms]);
    }
  }
  return valuesByPhase;
}

function createLoadBenchmarks(
  load: SimulatedLoad,
  measurements: LoadMeasurements,
  log: string,
): [string, Benchmark][] {
  const { learners, submissionsPerSecond, submissions, pagesPerSecond } = load;
  const method =
    `${learners} simulated learners over loopback save a draft each before they submit, ` +
    `${submissionsPerSecond} submissions a second, ${submissions} in all: ${PROGRAM_MIX_TEXT}, ` +
    `of ${SLUG}, drawn with a fixed seed; ` +
    `${pagesPerSecond} pages a second are opened meanwhile. ${navigator.hardwareConcurrency} cores ` +
    "for server, graders and learners together.";
  const { verdictTimesMs, failureTimesMs, pageTimesMs, draftTimesMs } = measurements;
  const report = (
    name: string,
    value: number,
    unit = "ms",
  ): [string, Benchmark] => [`load-${name}`, { unit, method, measure: () => value }];
  const verdictsPerSecond = 1_000 * verdictTimesMs.length / measurements.tookMs;
  // Pages and first failures must not wait for the queue, which forms only if grading falls behind.
  const hasQueue = verdictsPerSecond < submissionsPerSecond / 2;
  const compareWithVerdict = (timesMs: readonly number[], atMost: number): Benchmark => ({
    unit: "times the wait for the slowest verdicts",
    target: hasQueue ? { atMost } : undefined,
    method: `${method} The median, against the 99th percentile of verdicts.`,
    measure: () => median(timesMs) / quantile(verdictTimesMs, 0.99),
  });
  return [
    report("submissions-per-second", verdictsPerSecond, "verdicts a second"),
    report("failing-run-p50", median(failureTimesMs)),
    report("verdict-p50", median(verdictTimesMs)),
    report("verdict-p99", quantile(verdictTimesMs, 0.99)),
    report("page-p50", median(pageTimesMs)),
    report("page-p99", quantile(pageTimesMs, 0.99)),
    report("draft-p99", quantile(draftTimesMs, 0.99)),
    ["load-failing-run-to-verdict", compareWithVerdict(failureTimesMs, 0.25)],
    ["load-page-to-verdict", compareWithVerdict(pageTimesMs, 0.01)],
    ["load-server-memory", {
      unit: "MB",
      target: { atMost: 300 },
      method,
      measure: () => Math.max(...measurements.memoryMb),
    }],
    ["load-failures", {
      unit: "requests",
      target: { atMost: 0 },
      method,
      measure: () => measurements.failures.length,
    }],
    ...[...readPhaseTimes(log, "times")].map(([name, ms]) =>
      report(`time-${name}-p50`, median(ms))
    ),
    ...createCpuBenchmarks(measurements, log),
  ];
}

/**
 * Creates benchmarks of the CPU time per verdict, by process. Other work on the machine affects CPU
 * time less than elapsed time, so it is better for comparing changes.
 */
function createCpuBenchmarks(
  { cpuMs, verdictTimesMs }: LoadMeasurements,
  log: string,
): [string, Benchmark][] {
  const method =
    "CPU time for a verdict under the load above, of all threads, on average: of the " +
    "server, of the learners, and of each child of a whole verdict or of a first failure.";
  const createBenchmark = (
    name: string,
    value: number,
  ): [string, Benchmark] => [`load-cpu-${name}`, {
    unit: "ms of CPU",
    method,
    measure: () => value,
  }];
  const mean = (values: readonly number[]) =>
    values.reduce((sum, ms) => sum + ms, 0) / values.length;
  return [
    createBenchmark("server", cpuMs.server / verdictTimesMs.length),
    createBenchmark("learners", cpuMs.learners / verdictTimesMs.length),
    ...[...readPhaseTimes(log, "cpuMs")].map(([name, values]) =>
      createBenchmark(`${name}-child`, mean(values))
    ),
    ...[...readPhaseTimes(log, "cpuMs", "first-failure")].map(([name, values]) =>
      createBenchmark(`${name}-child-of-failure`, mean(values))
    ),
  ];
}

/** Returns a quantile: 0.5 is the median. */
export function quantile(values: readonly number[], fraction: number): number {
  const sorted = [...values].sort((one, other) => one - other);
  return sorted[Math.min(sorted.length - 1, Math.floor(fraction * sorted.length))] ?? NaN;
}
