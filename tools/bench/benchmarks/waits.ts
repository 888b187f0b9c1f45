import { ROOT } from "@/files/root.ts";
import { DEFAULT_LIMITS } from "@/sandbox/limits.ts";
import { SLOW_AFTER_MS } from "@/server/submissions/queue/worker.ts";
import { STUCK_LINE } from "@/tests/support/stuck_program.ts";
import type { Benchmark } from "../benchmark.ts";
import { quantile } from "../benchmark_load.ts";
import { measureWaits } from "../measure_waits.ts";
import type { WaitScenario } from "../print_waits.ts";

const SLUG = "gcounter";
/** The limits are divided by this, since a counter takes about a tenth of a Raft's time. */
const SCALE = 10;
const ORDINARY_COUNT = 40;
const NEVER_MS = 24 * 3_600_000;

/** The target for the rush leaves room for noise. */
const SCENARIOS = [
  { name: "behind-2", stuckCount: 2, gapMs: 1_000, atMost: 0.15 },
  { name: "behind-6", stuckCount: 6, gapMs: 1_000, atMost: 0.25 },
  { name: "in-a-rush", stuckCount: 0, gapMs: 50, atMost: 1.1 },
];

export function measureBenchmarks(): Promise<[string, Benchmark][]> {
  return compareWaits(ROOT);
}

/** Compares the waits here with those in a checkout whose gradings never give way. */
export async function compareWaits(otherRoot: string): Promise<[string, Benchmark][]> {
  const solution = await Deno.readTextFile(`solutions/${SLUG}/solution.ts`);
  const wrong = solution.replace("Math.max", "Math.min");
  const ordinary = Array.from(
    { length: ORDINARY_COUNT },
    (_, index) => ({ slug: SLUG, source: index % 2 ? wrong : solution }),
  );
  const benchmarks: [string, Benchmark][] = [];
  for (const { name, stuckCount, gapMs, atMost } of SCENARIOS) {
    const stuck = Array(stuckCount).fill({ slug: SLUG, source: STUCK_LINE + solution });
    const cpuSeconds = DEFAULT_LIMITS.cpuSeconds / SCALE;
    const scenario = { stuck, ordinary, gapMs, cpuSeconds };
    const hereMs = await measureP95Ms(ROOT, { ...scenario, slowAfterMs: SLOW_AFTER_MS / SCALE });
    const thereMs = await measureP95Ms(otherRoot, { ...scenario, slowAfterMs: NEVER_MS });
    benchmarks.push([`waits-${name}`, {
      unit: `times (${hereMs} ms / ${thereMs} ms)`,
      target: { atMost },
      method: `Two workers get ${stuckCount} programs that reach the CPU limit, then ` +
        `${ORDINARY_COUNT} counters, ${gapMs} ms apart and half of them wrong. The counters' 95th ` +
        `percentile time until the verdict, with giving way over without. Limits are 1/${SCALE}.`,
      measure: () => hereMs / thereMs,
    }]);
  }
  return benchmarks;
}

async function measureP95Ms(root: string, scenario: WaitScenario): Promise<number> {
  return quantile((await measureWaits(root, scenario)).waitsMs, 0.95);
}
