import { ROOT } from "@/lib/root.ts";
import { type Benchmark, median } from "./benchmark.ts";
import { requireProgram } from "./require_program.ts";
import { runProgram } from "./run_program.ts";

/** Minimum number of measurements in each checkout: for each exercise, and for all together. */
const ROUNDS_MIN = 3;
const MEASUREMENTS_MIN = 15;
/** Maximum of the geometric mean. Equal checkouts must pass, so it leaves room for noise. */
const RATIO_MAX = 1.1;

/** A part of the CPU time of a passing verdict. */
interface Part {
  readonly name: string;
  readonly method: string;
  readonly measureMs: (root: string, slug: string) => Promise<number>;
}

const PARTS: readonly Part[] = [
  {
    name: "command",
    method: "`deno task grade` with all processes that it starts",
    measureMs: measureCommandMs,
  },
  { name: "children", method: "both child processes", measureMs: measureChildrenMs },
];

/**
 * Compares the CPU time of passing verdicts in this checkout with those in another one. Returns the
 * ratio for each exercise, and their geometric mean.
 */
export async function compareCheckouts(
  otherRoot: string,
  slugs: readonly string[],
): Promise<[string, Benchmark][]> {
  await requireProgram("perf", "linux-perf");
  // The first command in a checkout builds it and fills Deno's caches.
  for (const root of [ROOT, otherRoot]) await measureCommandMs(root, slugs[0]);
  const benchmarks: [string, Benchmark][] = [];
  for (const part of PARTS) benchmarks.push(...await comparePart(part, otherRoot, slugs));
  return benchmarks;
}

async function comparePart(
  { name, measureMs, ...part }: Part,
  otherRoot: string,
  slugs: readonly string[],
): Promise<[string, Benchmark][]> {
  const roundCount = Math.max(ROUNDS_MIN, Math.ceil(MEASUREMENTS_MIN / slugs.length));
  const method = `CPU time of ${part.method} on the solution, here over there. The checkouts ` +
    `take turns; median of ${roundCount}.`;
  const benchmarks: [string, Benchmark][] = [];
  let product = 1;
  for (const slug of slugs) {
    const rounds: number[][] = [];
    for (let round = 0; round < roundCount; round++) {
      rounds.push([await measureMs(ROOT, slug), await measureMs(otherRoot, slug)]);
    }
    const [hereMs, thereMs] = [0, 1].map((side) => median(rounds.map((times) => times[side])));
    const unit = `times (${hereMs} ms / ${thereMs} ms)`;
    benchmarks.push([`against-${name}-${slug}`, { unit, method, measure: () => hereMs / thereMs }]);
    product *= hereMs / thereMs;
  }
  return [...benchmarks, [`against-${name}`, {
    unit: "times (geometric mean)",
    target: { atMost: RATIO_MAX },
    method,
    measure: () => product ** (1 / slugs.length),
  }]];
}

/** Uses perf, since `time` misses a sandboxed process whenever bubblewrap does not wait for it. */
async function measureCommandMs(root: string, slug: string): Promise<number> {
  const perf = ["perf", "stat", "--event=task-clock", "--field-separator=;", "--log-fd=1"];
  const task = ["task", "--quiet", "grade", slug, `solutions/${slug}/solution.ts`];
  const output = await runProgram([...perf, Deno.execPath(), ...task], root);
  const ms = /^(\d+)[.,\d]*;msec;task-clock/m.exec(output)?.[1];
  if (ms === undefined) throw new Error(`Unexpected output from perf: ${output}`);
  return Number(ms);
}

async function measureChildrenMs(root: string, slug: string): Promise<number> {
  const flags = [
    "--cached-only",
    "--config=deno.json",
    "--allow-read",
    "--allow-env",
    "--allow-run",
  ];
  const program = `${ROOT}/tools/bench/print_children_cpu.ts`;
  return Number(await runProgram([Deno.execPath(), "run", ...flags, program, slug], root));
}
