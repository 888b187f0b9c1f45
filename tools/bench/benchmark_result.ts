import type { Target } from "./benchmark.ts";

/** A figure as `--json` prints it. */
export interface BenchmarkResult {
  readonly name: string;
  /** Null if the benchmark failed or was skipped: see `error`. */
  readonly value: number | null;
  readonly unit: string;
  readonly target: Target | null;
  /** False for a missed target or a failure. Null without a target, or if it was skipped. */
  readonly isMet: boolean | null;
  readonly method: string;
  readonly error?: string;
}

export function isTargetMet(value: number, target: Target): boolean {
  return "atLeast" in target ? value >= target.atLeast : value <= target.atMost;
}

/** Returns true if only ratios missed their targets. A failure, a count or a size is never noise. */
export function mayBeNoise(results: readonly BenchmarkResult[]): boolean {
  const misses = results.filter(({ isMet }) => isMet === false);
  return misses.length > 0 && misses.every(({ unit }) => unit.startsWith("times "));
}

/** Returns true if nothing missed or failed, and not everything was skipped. */
export function hasPassed(results: readonly BenchmarkResult[]): boolean {
  return results.every(({ isMet }) => isMet !== false) &&
    results.some(({ value }) => value !== null);
}
