/** Runs a counterexample again in the sandbox, and compares the result with its trace. */
import { isSameEvent } from "@/engine/counterexamples/abridge_events.ts";
import { findPlan } from "@/engine/counterexamples/find_plan.ts";
import type { Counterexample } from "@/engine/types.ts";
import { ROOT } from "@/files/root.ts";
import { getLanguage, type LanguageName } from "@/languages/languages.ts";
import { listLanguagesOf } from "@/server/exercises/language_files.ts";
import { loadHiddenSuite, loadPublicSuite } from "@/server/exercises/load_suites.ts";
import type { Grader } from "@/server/submissions/grader/grader.ts";
import type { AskDebugger } from "../terminal/inspect_failure.ts";
import { UsageError } from "../terminal/usage_error.ts";

export interface Rerun {
  /** The promise of the counterexample's check. */
  readonly promise: string;
  /** The first step that differs, or null. */
  readonly differsAt: number | null;
  readonly askDebugger: AskDebugger;
}

/**
 * @param language Default: the first of the exercise's languages in which the program loads.
 * @throws UsageError if the program cannot be run, or the exercise has no such plan.
 */
export async function runAgain(
  grader: Grader,
  { check, plan, seed, schedule, program, trace }: Counterexample,
  language?: LanguageName,
): Promise<Rerun> {
  const { slug } = trace;
  const { promise, isPublic } = await findClaimedPlan(slug, check, plan);
  const request = { claim: { check, plan, seed, schedule }, seed, isPublic };
  const reasons: string[] = [];
  for (const name of language === undefined ? await listLanguagesOf(ROOT, slug) : [language]) {
    const outcome = await grader.replay(slug, program, request, name);
    if (outcome.kind !== "played") {
      const reason = "reason" in outcome ? outcome.reason : outcome.kind;
      reasons.push(`As ${getLanguage(name).title}: ${reason}`);
      continue;
    }
    const events = outcome.played?.counterexample.trace.events ?? [];
    // A stored trace may leave out the last events of a long run.
    const index = trace.events.findIndex((event, index) => !isSameEvent(event, events[index]));
    // The values of a different run would not fit the story.
    const askDebugger: AskDebugger = async ({ stepCount, question }) => {
      if (index >= 0) return undefined;
      const debug = { stepCount, question };
      const answer = await grader.replay(slug, program, { ...request, debug }, name);
      return answer.kind === "debugged" ? answer.reply : undefined;
    };
    return { promise, differsAt: index < 0 ? null : index + 1, askDebugger };
  }
  throw new UsageError(["The counterexample's program cannot be run.", ...reasons].join("\n"));
}

/** Finds the plan of a counterexample, in the hidden or the public suite. */
async function findClaimedPlan(
  slug: string,
  check: string,
  plan: string,
): Promise<{ promise: string; isPublic: boolean }> {
  for (const isPublic of [false, true]) {
    const suite = isPublic ? await loadPublicSuite(slug) : await loadHiddenSuite(slug);
    const found = findPlan(suite, { check, plan });
    if (found !== undefined) return { promise: found.check.promise, isPublic };
  }
  throw new UsageError(`${slug} has no check "${check}" with a plan "${plan}"`);
}
