import { cpuUsage } from "node:process";

/**
 * A value that `deno task bench` measures. Each file in `tools/bench/benchmarks` exports one as
 * `benchmark`. Its name is that of the file, with dashes instead of underscores. Renaming a file
 * breaks programs that refer to it. If one run yields several values, the file exports
 * `measureBenchmarks` instead, which returns them with their names.
 */
export type Benchmark = Measurement & (Reported | Judged);

export type Target = { readonly atLeast: number } | { readonly atMost: number };

interface Measurement {
  /** Description of how the value is measured, in one sentence. */
  readonly method: string;
  measure(): Promise<number> | number;
}

interface Reported {
  readonly unit: string;
  readonly target?: undefined;
}

/** Only ratios, counts and sizes can have a target. A time or a rate would judge the machine. */
interface Judged {
  readonly unit:
    | `times ${string}`
    | `% of ${string}`
    | `learners refused${string}`
    | "requests"
    | "actions, the most"
    | "bytes/distinct state"
    | "kB gzipped"
    | "MB";
  readonly target?: Target;
}

/** Returns the ratio of two times, which shows both. */
export function compareMs(
  [oneMs, otherMs]: readonly number[],
  method: string,
): Measurement & Judged {
  const unit = `times (${Math.round(oneMs)} ms / ${Math.round(otherMs)} ms)` as const;
  return { unit, method, measure: () => oneMs / otherMs };
}

/** Returns the median, which ignores single slow runs on a busy machine. */
export function median(values: readonly number[]): number {
  const sorted = [...values].sort((one, other) => one - other);
  return sorted[sorted.length >> 1];
}

/** Returns how long a function takes, in milliseconds. */
export async function measureMs(run: () => unknown): Promise<number> {
  const startMs = performance.now();
  await run();
  return performance.now() - startMs;
}

/** Returns the CPU time of this process, which leaves out the time spent waiting for a core. */
export function readOwnCpuMs(): number {
  const { user, system } = cpuUsage();
  return (user + system) / 1_000;
}
