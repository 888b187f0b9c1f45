import "@/sandbox/inner/lockdown.ts";
import { type Benchmark, median } from "../benchmark.ts";
import type { Extent } from "../benchmark_exercise.ts";
import { drawSlips } from "../slips/draw_slips.ts";
import { LEVELS, type Score, scoreSlip } from "../slips/score_slip.ts";

const SLIP_COUNT = 100;

/** Measures how often the debugger leads from a stall to its slip. It runs only by name. */
export async function measureBenchmarks(extent: Extent): Promise<[string, Benchmark][]> {
  if (extent !== "all") return [];
  const rows: Score[][] = [];
  for await (const slip of drawSlips("held out", SLIP_COUNT)) rows.push(await scoreSlip(slip));
  const method = `${rows.length} one-line slips that stall, drawn by rule in six exercises.`;
  return LEVELS.flatMap((level, index): [string, Benchmark][] => {
    const scores = rows.map((row) => row[index]);
    const share = (field: "isReached" | "chance"): Benchmark => ({
      unit: "% of slips",
      method,
      measure: () =>
        100 * scores.reduce((sum, score) => sum + Number(score[field]), 0) / rows.length,
    });
    const lineCounts = scores.map(({ lineCount }) => lineCount);
    return [
      [`slips-${level}-reached`, share("isReached")],
      [`slips-${level}-chance`, share("chance")],
      [`slips-${level}-median`, { unit: "lines", method, measure: () => median(lineCounts) }],
    ];
  });
}
