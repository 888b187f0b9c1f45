import type { Benchmark } from "../benchmark.ts";
import { runInBrowser } from "../run_in_browser.ts";

export const benchmark: Benchmark = {
  unit: "ms",
  method:
    "The largest paint of a section of the chapter in Chromium at 1280 by 800, with a cold cache " +
    "and the site on the same machine: the median of three loads, of the slowest section.",
  async measure() {
    const paints = await runInBrowser<Record<string, number>>("tools/bench/largest_paint.ts");
    return Math.max(...Object.values(paints));
  },
};
