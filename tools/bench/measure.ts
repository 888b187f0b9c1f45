/**
 * Runs one benchmark in its own process and prints the results as JSON, for `tools/bench.ts`.
 * Arguments: `FILE EXTENT` for a file in `benchmarks/`, `exercise SLUG EXTENT`, `load EXTENT`,
 * `postgres-load EXTENT`, `load-long SUBMISSIONS`, `spin` or `against FOLDER PART SLUG...`.
 */
import type { Benchmark } from "./benchmark.ts";
import { benchmarkExercise, type Extent } from "./benchmark_exercise.ts";
import { benchmarkLoad, benchmarkLoadOnPostgres, benchmarkLongLoad } from "./benchmark_load.ts";
import { type BenchmarkResult, isTargetMet } from "./benchmark_result.ts";
import { compareCheckouts, type Comparison } from "./compare_checkouts.ts";
import { MissingProgramError } from "./require_program.ts";
import { compareWithSpin } from "./spin/compare_with_spin.ts";

interface BenchmarkFile {
  readonly benchmark?: Benchmark;
  measureBenchmarks(extent: Extent): Promise<[string, Benchmark][]> | [string, Benchmark][];
}

/** Imports the benchmarks of a file. The name of a single one is derived from the file name. */
async function importBenchmarks(file: string, extent: Extent): Promise<[string, Benchmark][]> {
  const { benchmark, measureBenchmarks } = await import(
    `@/tools/bench/benchmarks/${file}`
  ) as BenchmarkFile;
  if (benchmark === undefined) return await measureBenchmarks(extent);
  return [[file.replace(/\.ts$/, "").replaceAll("_", "-"), benchmark]];
}

function prepareBenchmarks([kind, argument, ...rest]: string[]): Promise<[string, Benchmark][]> {
  if (kind === "exercise") return benchmarkExercise(argument, rest[0] as Extent);
  if (kind === "load") return benchmarkLoad(argument as Extent);
  if (kind === "postgres-load") return benchmarkLoadOnPostgres(argument as Extent);
  if (kind === "load-long") return benchmarkLongLoad(Number(argument));
  if (kind === "spin") return compareWithSpin();
  if (kind === "against") return compareCheckouts(argument, rest[0] as Comparison, rest.slice(1));
  return importBenchmarks(kind, argument as Extent);
}

try {
  const benchmarks = await prepareBenchmarks(Deno.args);
  const results: BenchmarkResult[] = [];
  for (const [name, { unit, target = null, method, measure }] of benchmarks) {
    const value = await measure();
    results.push({
      name,
      value,
      unit,
      target,
      method,
      isMet: target && isTargetMet(value, target),
    });
  }
  console.log(JSON.stringify(results));
} catch (error) {
  if (!(error instanceof MissingProgramError)) throw error;
  console.log(JSON.stringify({ advice: error.message }));
}
