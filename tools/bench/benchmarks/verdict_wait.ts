import { ROOT } from "@/files/root.ts";
import { openGrader } from "@/server/submissions/grader/grader.ts";
import { type Benchmark, median } from "../benchmark.ts";

const PROGRAMS = [
  ["vector-clock", "typescript", "solution.ts"],
  ["raft-election", "typescript", "solution.ts"],
  ["raft-election", "python", "python/solution.py"],
] as const;
const ROUND_COUNT = 3;

export function measureBenchmarks(): [string, Benchmark][] {
  return PROGRAMS.map(([slug, language, file]) => [`verdict-wait-${slug}-${language}`, {
    unit: "times the checks",
    target: navigator.hardwareConcurrency > 1 ? { atMost: 1.2 } : undefined,
    method:
      "A solution's time until its verdict on an idle site, over the time for loading it and " +
      `running its checks; median of ${ROUND_COUNT}.`,
    async measure() {
      const source = await Deno.readTextFile(`solutions/${slug}/${file}`);
      const grader = await openGrader({ root: ROOT, slugs: [slug], warmCount: 1 });
      const ratios: number[] = [];
      while (ratios.length < ROUND_COUNT) {
        const { milliseconds, times } = (await grader.grade(slug, source, { language })).stats;
        ratios.push(milliseconds / (times!.prepare + times!.run));
      }
      await grader.close();
      return median(ratios);
    },
  }]);
}
