import type { Benchmark } from "../benchmark.ts";
import type { AnswerTimes } from "../print_first_answers.ts";
import { runInBrowser } from "../run_in_browser.ts";

/** Compares the wait for a right program's first answer with the wait for a failing Run. */
export async function measureBenchmarks(): Promise<[string, Benchmark][]> {
  const times = await runInBrowser<AnswerTimes[]>("tools/bench/print_first_answers.ts");
  return times.map(({ name, rightMs, wrongMs }) => [`first-answer-${name}`, {
    unit: `times a failing Run (${Math.round(rightMs)} ms / ${Math.round(wrongMs)} ms)`,
    target: { atMost: 1.5 },
    method: "Time from a click on Run until Stop has gone, or from a save until --watch prints " +
      "to a pipe. Medians for raft-election's solution, and for one that votes twice.",
    measure: () => rightMs / wrongMs,
  }]);
}
