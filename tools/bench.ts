/**
 * Runs the benchmarks of `tools/bench/benchmarks` and of every exercise, each in its own process,
 * so that they do not influence each other. See `deno task bench --help`.
 */
import { hashFiles, listFolder } from "@/files/hash_files.ts";
import { listExerciseSlugs } from "@/server/exercises/exercises.ts";
import type { Extent } from "./bench/benchmark_exercise.ts";
import { type BenchmarkResult, hasPassed, mayBeNoise } from "./bench/benchmark_result.ts";
import { COMPARISONS } from "./bench/compare_checkouts.ts";
import HELP from "./help/bench.txt" with { type: "text" };
import { listTempFolders } from "./permissions.ts";
import { runCommand } from "./terminal/run_command.ts";
import { UsageError } from "./terminal/usage_error.ts";

/** Name and arguments of a benchmark process. */
type Task = readonly [name: string, args: readonly string[]];

/** Lists all benchmarks: single files, exercises, and the site under load. */
async function listBenchmarks(extent: Extent): Promise<Task[]> {
  const files = listFolder("tools/bench/benchmarks").map(({ name }) => name);
  return [
    ...files.sort().map((file): Task => [
      file.replace(/\.ts$/, "").replaceAll("_", "-"),
      [file, extent],
    ]),
    ...(await listExerciseSlugs(Deno.cwd())).map((
      slug,
    ): Task => [slug, ["exercise", slug, extent]]),
    ["spin", ["spin"]],
    ["load", ["load", extent]],
    ["postgres-load", ["postgres-load", extent]],
  ];
}

async function runBenchmark([name, args]: Task): Promise<BenchmarkResult[]> {
  const { stdout, stderr, success } = await new Deno.Command(Deno.execPath(), {
    args: [
      "run",
      "--no-prompt",
      "--cached-only",
      "--allow-read",
      "--allow-env",
      `--allow-write=_fresh,${listTempFolders().join()}`,
      "--allow-net=127.0.0.1",
      "--allow-run",
      "--allow-sys=uid",
      "tools/bench/measure.ts",
      ...args,
    ],
    env: { NO_COLOR: "1" },
    stdin: "null",
  }).output();
  const unmeasured = { name, value: null, unit: "", target: null, isMet: null, method: "" };
  if (!success) {
    const error = new TextDecoder().decode(stderr).trim().split("\n")[0];
    return [{ ...unmeasured, isMet: false, error }];
  }
  const lastLine = new TextDecoder().decode(stdout).trim().split("\n").at(-1)!;
  const answer = JSON.parse(lastLine) as BenchmarkResult[] | { advice: string };
  return "advice" in answer ? [{ ...unmeasured, error: answer.advice }] : answer;
}

function describeResult({ name, value, unit, target, isMet, error }: BenchmarkResult): string {
  const mark = isMet === null ? " " : isMet ? "✓" : "✗";
  const problem = `${isMet === null ? "skipped" : "failed"}: ${error}`;
  const formattedValue = value === null ? problem : `${formatNumber(value)} ${unit}`;
  const formattedTarget = target === null
    ? ""
    : "atLeast" in target
    ? `at least ${formatNumber(target.atLeast)}`
    : `at most ${formatNumber(target.atMost)}`;
  return `${mark} ${name.padEnd(40)} ${formattedValue.padEnd(46)} ${formattedTarget}`.trimEnd();
}

function formatNumber(value: number): string {
  const digits = value < 100 ? { maximumSignificantDigits: 3 } : { maximumFractionDigits: 0 };
  return value.toLocaleString("en-US", digits);
}

interface BenchOptions {
  readonly isJson: boolean;
  readonly submissions?: string;
  readonly against?: string;
}

function startsWithAny(name: string, prefixes: readonly string[]): boolean {
  return prefixes.length === 0 || prefixes.some((prefix) => name.startsWith(prefix));
}

async function selectTasks(
  namePrefixes: readonly string[],
  { submissions, against }: BenchOptions,
): Promise<Task[]> {
  if (submissions !== undefined) {
    if (/^[1-9]\d*$/.test(submissions)) return [["load-long", ["load-long", submissions]]];
    throw new UsageError(`--submissions is "${submissions}": expected a positive whole number`);
  }
  if (against !== undefined) {
    const otherSlugs = await listExerciseSlugs(against).catch(() => {
      throw new UsageError(`--against is "${against}": expected the folder of another checkout`);
    });
    const slugs = (await listExerciseSlugs(Deno.cwd()))
      .filter((slug) => otherSlugs.includes(slug) && startsWithAny(slug, namePrefixes));
    const folder = await Deno.realPath(against);
    const [part] = namePrefixes;
    if (namePrefixes.length === 1 && ["waits", "load", "rush"].includes(part)) {
      return [[part, ["against", folder, part, "gcounter"]]];
    }
    if (slugs.length === 0) return [];
    return (namePrefixes.length === 0 ? COMPARISONS : ["passing", "wrong"])
      .map((part) => [`against-${part}`, ["against", folder, part, ...slugs]]);
  }
  // A process can measure several results. It runs if one of them is selected.
  const tasks = await listBenchmarks(namePrefixes.length === 0 ? "sample" : "all");
  return tasks.filter(([name]) =>
    startsWithAny(name, namePrefixes) ||
    namePrefixes.some((prefix) => prefix.startsWith(`${name}-`))
  );
}

async function bench(namePrefixes: readonly string[], options: BenchOptions): Promise<number> {
  const { isJson, against } = options;
  const isSelected = ({ name, value }: BenchmarkResult) =>
    value === null || against !== undefined || startsWithAny(name, namePrefixes);
  const results: BenchmarkResult[] = [];
  for (const task of await selectTasks(namePrefixes, options)) {
    let figures = (await runBenchmark(task)).filter(isSelected);
    if (mayBeNoise(figures)) {
      for (const miss of figures.filter(({ isMet }) => isMet === false)) {
        console.error(`Measuring again: ${miss.name} was ${miss.value?.toFixed(2)} ${miss.unit}`);
      }
      figures = (await runBenchmark(task)).filter(isSelected);
    }
    results.push(...figures);
    for (const figure of isJson ? [] : figures) console.log(describeResult(figure));
  }
  if (results.length === 0) {
    throw new UsageError(`No benchmark's name starts with ${namePrefixes.join(" or ")}`);
  }
  if (isJson) {
    const engineHash = await hashFiles(Deno.cwd(), [
      "engine",
      "languages/typescript",
      "sandbox/inner",
    ]);
    console.log(
      JSON.stringify(
        { date: new Date().toISOString(), engine: engineHash, figures: results },
        null,
        2,
      ),
    );
  }
  return hasPassed(results) ? 0 : 1;
}

await runCommand({
  help: HELP,
  options: {
    json: { type: "boolean", default: false },
    submissions: { type: "string" },
    against: { type: "string" },
  },
  argumentCount: [0, Infinity],
  run: ({ json, ...options }, names) => bench(names, { isJson: json, ...options }),
});
