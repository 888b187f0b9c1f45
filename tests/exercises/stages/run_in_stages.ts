import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import type { CheckResult } from "@/engine/types.ts";
import { replaySavedTest } from "@/islands/run/saved_test_replay.ts";
import { toSavedTest } from "@/islands/workspace/saved_tests.ts";
import type { RunAnswer } from "@/islands/run/protocol.ts";
import { type RunWorkerScope, serveRuns } from "@/islands/run/serve.ts";
import { RANDOM_RUNS_MS_MAX } from "@/islands/run/try_other_seeds.ts";
import { openRuntime } from "@/islands/run/runtime.ts";
import { getLanguage, type LanguageName } from "@/languages/languages.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { listExercises } from "@/server/exercises/exercises.ts";
import { RUNTIMES } from "@/sandbox/runtimes.ts";
import { parseStages } from "@/server/exercises/parse_stages.ts";
import { loadProgram } from "@/tools/check/load_program.ts";
import { checkFailure } from "@/tools/gate/explanations/check_failures.ts";
import { loadCheckoutRuntime } from "@/tools/exercise/load_checkout_runtime.ts";

export const STAGED_SLUGS = (await listExercises(Deno.cwd())).map(({ slug }) => slug)
  .filter((slug) => readStages(slug).length > 0);

export function readStages(slug: string) {
  return parseStages(Deno.readTextFileSync(`exercises/${slug}/README.md`));
}

/** Does what Run does for a learner who works on the stage `current`, with a few seeds. */
export async function runInStages(
  slug: string,
  { source, language = "typescript", current }: {
    source: string;
    language?: LanguageName;
    current: number;
  },
) {
  const { suite } = await import(`@/exercises/${slug}/examples.ts`);
  const { image, api = "" } = await loadCheckoutRuntime(slug, language);
  const runtime = openRuntime(getLanguage(language), RUNTIMES[language], image && { image, api });
  const answers: RunAnswer[] = [];
  const scope: RunWorkerScope = { onmessage: null, postMessage: (answer) => answers.push(answer) };
  let nowMs = 0;
  serveRuns(suite, runtime, { scope, now: () => nowMs += RANDOM_RUNS_MS_MAX / 2 });
  const staging = { stages: readStages(slug), current };
  scope.onmessage!({ data: { kind: "run", id: 1, source, staging } } as MessageEvent);
  const outcome = answers.at(-1)!;
  assert(outcome.kind === "done", JSON.stringify(outcome));
  return { ...outcome, ...outcome.stages! };
}

/** Returns what the gate has against the sentences and the rows of an opening. */
export async function checkOpening(slug: string, check: CheckResult, language?: LanguageName) {
  const { suite } = await import(`@/exercises/${slug}/examples.ts`);
  const program = { slug, language, path: slug, source: check.counterexample!.program };
  return checkFailure({ suite, program, check, guest: await loadProgram(suite, program) });
}

/** Saves each failing run as a test, and runs these tests with another program. */
export async function replayFailures(slug: string, checks: readonly CheckResult[], source: string) {
  const { suite } = await import(`@/exercises/${slug}/examples.ts`);
  const guest = createGuest(source, suite.exports);
  return checks.flatMap(({ counterexample, ...check }, number) => {
    if (counterexample === null) return [];
    const test = toSavedTest({ ...check, counterexample }, undefined);
    return [replaySavedTest(suite, guest, { test, number })];
  });
}

export function listFailures(checks: readonly CheckResult[]) {
  return checks.filter(({ verdict }) => verdict !== "passed").map((
    { name, message, counterexample: run },
  ) => `${run?.check ?? name} in "${run?.plan}": ${message}`);
}
