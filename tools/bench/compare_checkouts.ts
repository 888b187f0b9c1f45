import { ROOT } from "@/files/root.ts";
import { readExerciseFolders } from "../check/exercise_folders.ts";
import { listTestPrograms } from "../check/grade_programs.ts";
import { type Benchmark, compareMs, median } from "./benchmark.ts";
import type { BenchmarkResult } from "./benchmark_result.ts";
import { compareWaits } from "./benchmarks/waits.ts";
import { compareRushes } from "./compare_rushes.ts";
import { runProgram } from "./run_program.ts";

/** The parts of a comparison. Each runs in a process of its own. */
export const COMPARISONS = ["passing", "wrong", "load", "rush"] as const;

/** "waits" runs only on request, since it needs a checkout of 1.4.0 or later. */
export type Comparison = (typeof COMPARISONS)[number] | "waits";

/** Target for CPU time. Equal checkouts must pass, so it leaves room for noise. */
const RATIO_MAX = 1.1;
/** Minimum number of programs that are measured. With fewer, each is measured several times. */
const MEASUREMENTS_MIN = 15;

/** Compares this checkout with another one. Returns ratios: here over there. */
export async function compareCheckouts(
  otherRoot: string,
  comparison: Comparison,
  slugs: readonly string[],
): Promise<[string, Benchmark][]> {
  if (comparison === "load") return await compareLoad(otherRoot);
  // The first command in a checkout builds it and fills Deno's caches.
  const warmUp = ["task", "--quiet", "grade", slugs[0], `solutions/${slugs[0]}/solution.ts`];
  for (const root of [ROOT, otherRoot]) await runProgram([Deno.execPath(), ...warmUp], root);
  if (comparison === "waits") return await compareWaits(otherRoot);
  if (comparison === "rush") return await compareRushes(otherRoot);
  const programs = await listPrograms(slugs, comparison);
  const roundCount = Math.ceil(MEASUREMENTS_MIN / programs.length);
  const method = "CPU time of both child processes, here over there. The checkouts take turns; " +
    `median of ${roundCount}.`;
  const benchmarks: [string, Benchmark][] = [];
  let totalsMs = [0, 0];
  for (const program of programs) {
    const rounds: number[][] = [];
    while (rounds.length < roundCount) {
      rounds.push([await measureMs(ROOT, program), await measureMs(otherRoot, program)]);
    }
    const mediansMs = totalsMs.map((_, side) => median(rounds.map((times) => times[side])));
    totalsMs = totalsMs.map((ms, side) => ms + mediansMs[side]);
    benchmarks.push([`against-${program.slug}-${program.name}`, compareMs(mediansMs, method)]);
  }
  const target = { atMost: RATIO_MAX };
  return [...benchmarks, [`against-${comparison}`, { ...compareMs(totalsMs, method), target }]];
}

interface ComparedProgram {
  readonly slug: string;
  readonly name: string;
  readonly source: string;
}

/** Lists each exercise's solution, or else its middle mutant and a half-finished program. */
async function listPrograms(
  slugs: readonly string[],
  comparison: "passing" | "wrong",
): Promise<ComparedProgram[]> {
  return (await readExerciseFolders(slugs)).map(listTestPrograms).flatMap((programs) => {
    const { slug, source } = programs.find(({ kind }) => kind === "solution")!;
    const mutants = programs.filter(({ kind }) => kind === "wrong");
    return comparison === "passing" ? [{ slug, name: "solution", source }] : [
      { slug, name: "mutant", source: mutants[mutants.length >> 1].source },
      { slug, name: "half-finished", source: emptyEverySecondFunction(source) },
    ];
  });
}

/** A function or method of a formatted file: its head, and its body up to the closing brace. */
const FUNCTION =
  /^( {0,2})(?!constructor|if |for |while |switch |(?:export )?class )([^\s/].*\): .*\{\n)[^]*?^\1\}$/gm;

function emptyEverySecondFunction(solution: string): string {
  let count = 0;
  return solution.replace(
    FUNCTION,
    (whole, indent, head) => count++ % 2 === 1 ? whole : `${indent}${head}${indent}}`,
  );
}

async function measureMs(root: string, { slug, source }: ComparedProgram): Promise<number> {
  const flags = [
    "--cached-only",
    "--config=deno.json",
    "--allow-read",
    "--allow-env",
    "--allow-run",
  ];
  const command = [Deno.execPath(), "run", ...flags, `${ROOT}/tools/bench/print_children_cpu.ts`];
  const { verdict, cpuMs } = JSON.parse(await runProgram([...command, slug, source], root));
  if (cpuMs === undefined) throw new Error(`A program for ${slug} is ${verdict} in ${root}`);
  return cpuMs;
}

/** Runs each checkout's own benchmark `load`, one after the other. */
async function compareLoad(otherRoot: string): Promise<[string, Benchmark][]> {
  const names = ["failing-run-p50", "verdict-p50", "verdict-p99", "page-p99"] as const;
  const task = ["task", "--quiet", "bench", "--json", ...names.map((name) => `load-${name}`)];
  const measure = async (cwd: string): Promise<BenchmarkResult[]> => {
    // Older checkouts have targets for these times, so the exit code says nothing.
    const command = new Deno.Command(Deno.execPath(), { args: task, cwd, stderr: "inherit" });
    return JSON.parse(new TextDecoder().decode((await command.output()).stdout)).figures;
  };
  const sides = [await measure(ROOT), await measure(otherRoot)];
  return names.map((name, index) => {
    const timesMs = sides.map((figures) => figures[index].value!);
    return [
      `against-load-${name}`,
      compareMs(timesMs, `Here over there. ${sides[0][index].method}`),
    ];
  });
}
