/** A stage opens with a run in which the learner's program misses the stage's goal. */
import type { CheckResult, Counterexample } from "@/engine/types.ts";
import { runsProgram } from "@/engine/world/provided_code.ts";
import { hasActed } from "../hints/list_run_facts.ts";
import { describeFailure } from "./describe_failure.ts";
import { sortChecks } from "./sort_checks.ts";

export const OPENING_LEAD = "Your challenge: here's what your program does so far.";
export const OUTDATED_OPENING_LEAD =
  "Your challenge: here's what your program did before you changed it.";

/** Learners should be able to follow the run before they know the stage. */
const EVENT_COUNT_MAX = 64;
const LEADING_SENTENCE_COUNT = 2;
/** Matches a sentence about an event of the run, or about the harm that could follow. */
const CAUSE_OR_RISK = /\bstep \d|\bcould\b/;

export interface Opening extends CheckResult {
  readonly counterexample: Counterexample;
}

/** Returns the failure that opens a stage, or undefined if none would show its problem. */
export function chooseOpening(checks: readonly CheckResult[]): Opening | undefined {
  const openings = checks.filter(showsProblem);
  // Sorting adds notes about the other checks, which an opening does not show.
  const first = sortChecks(openings).at(0);
  return openings.find(({ name }) => name === first?.name);
}

/** Returns the finding without its details, which need the whole run beside them. */
export function describeOpening(opening: Opening): string {
  // A quoted value may contain a period.
  const sentences = describeFailure(opening).match(/(?:"[^"]*"|[^.]|\.(?! ))+\.?/g) ?? [];
  return sentences.filter((text, index) =>
    index < LEADING_SENTENCE_COUNT || CAUSE_OR_RISK.test(text)
  )
    .join("");
}

function showsProblem(check: CheckResult): check is Opening {
  const run = check.counterexample;
  return check.verdict === "failed" && run !== null && run.exception === undefined &&
    run.trace.events.length <= EVENT_COUNT_MAX && !isUnwritten(run);
}

/** Returns true if the program does nothing at all, or fails by ignoring every input. */
function isUnwritten({ trace: { events, provided = {} }, culprit }: Counterexample): boolean {
  const own = events.filter(({ node }) => node !== null && runsProgram(provided[node]));
  const inputs = own.filter(({ kind }) => kind === "deliver" || kind === "command");
  const failsOnInput = inputs.some(({ step }) => step === culprit);
  return !(failsOnInput ? inputs : own).some(hasActed);
}
