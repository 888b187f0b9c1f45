import "@/sandbox/inner/lockdown.ts";
import type { DebugQuestion } from "@/debugger/protocol.ts";
import { sortChecks } from "@/explanations/results/sort_checks.ts";
import { findStartStep } from "@/explanations/story/find_start_step.ts";
import { type LanguageName, LANGUAGES } from "@/languages/languages.ts";
import { type ExerciseFolders, readExerciseFolders } from "../../check/exercise_folders.ts";
import { loadCheckoutRuntime } from "../../exercise/load_checkout_runtime.ts";
import { openLocalWorker } from "../../exercise/open_local_worker.ts";
import { buildMutants } from "../../mutants/build_mutants.ts";
import { type Benchmark, median, readOwnCpuMs } from "../benchmark.ts";

const SLUGS = ["vector-clock", "retry-once", "paxos", "raft-election", "raft-replication"];
/** Number of mutants of each exercise that are tried. Some pass the public checks. */
const MUTANT_COUNT = 8;

/** By kind of question: its CPU time over that of a Run, for each program. */
type Ratios = Record<"values" | "stall", number[]>;

/** Compares the debugger's replies with a Run of the same failing program. */
export async function measureBenchmarks(): Promise<[string, Benchmark][]> {
  const benchmarks: [string, Benchmark][] = [];
  for (const { name } of LANGUAGES) {
    const ratios: Ratios = { values: [], stall: [] };
    for (const folders of await readExerciseFolders(SLUGS, name)) {
      await addRatios(ratios, folders, name);
    }
    for (const [kind, all] of Object.entries(ratios)) {
      benchmarks.push([`debugger-${kind}-${name}`, {
        unit: `times a Run (at worst ${Math.max(...all).toFixed(2)})`,
        target: kind === "values" ? { atMost: 1 } : undefined,
        method:
          `CPU time of the worker's first reply of this kind; median of ${all.length} mutants.`,
        measure: () => median(all),
      }]);
    }
  }
  return benchmarks;
}

async function addRatios(
  ratios: Ratios,
  folders: ExerciseFolders,
  language: LanguageName,
): Promise<void> {
  const { suite } = await import(`@/exercises/${folders.slug}/examples.ts`);
  const ask = openLocalWorker(suite, await loadCheckoutRuntime(folders.slug, language));
  for (const source of [...buildMutants(folders).sources.values()].slice(0, MUTANT_COUNT)) {
    const [outcome, runMs] = measureCpu(() => ask({ kind: "run", id: 1, source }));
    const claim = outcome.kind === "done" && sortChecks(outcome.checks)[0].counterexample;
    if (!claim) continue;
    const measureRatio = (question: DebugQuestion): number => {
      const debug = { claim, stepCount: claim.trace.events.length, question };
      const [answer, ms] = measureCpu(() => ask({ kind: "debug", id: 2, source, debug }));
      if (answer.kind === "debugged" && answer.reply?.statements.length) return ms / runMs;
      throw new Error(`Cannot record a run of ${folders.slug}: ${JSON.stringify(answer)}`);
    };
    ratios.values.push(measureRatio({ kind: "values", step: findStartStep(claim) }));
    if (claim.stall) ratios.stall.push(measureRatio({ kind: "stall" }));
  }
}

function measureCpu<Result>(run: () => Result): [result: Result, ms: number] {
  const startMs = readOwnCpuMs();
  return [run(), readOwnCpuMs() - startMs];
}
