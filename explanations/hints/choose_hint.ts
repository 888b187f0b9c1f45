/** Chooses the one hint that fits a failure. */
import { type CheckHints, type Hint, listCheckHints, type RunFact } from "@/engine/check_hints.ts";
import { RETRY_LABEL } from "@/engine/monitors/mention_retry.ts";
import { NO_EXCEPTION } from "@/engine/no_exception.ts";
import type { CheckResult } from "@/engine/types.ts";
import { LANGUAGE_HINTS } from "@/languages/hints.ts";
import type { LanguageHints } from "@/languages/language.ts";
import type { LanguageName } from "@/languages/languages.ts";
import { listRunFacts } from "./list_run_facts.ts";

export interface Failure extends Pick<CheckResult, "name" | "message" | "counterexample"> {
  /** The stage in which Run has stopped. Default: the whole task. */
  readonly stage?: number;
  /** The numbers of the recipes that the learner has opened. Default: none. */
  readonly openRecipes?: readonly number[];
}

const INTERRUPTED_RECOVERY: Hint = {
  when: ["crash during recovery"],
  text: "A node crashed again while it restarted, before it had saved everything. Each save " +
    "during a restart must leave a disk that the next restart can use.",
};

const RETRIED_WRITE: Hint = {
  when: [`label: ${RETRY_LABEL}`],
  text: "Did the retry take effect a second time? If not, where did the newer value go?",
};

const MISSING_AFTER_CRASH: Hint = {
  when: ["own crash"],
  text:
    "A value is missing here, and this node has restarted. Do its fields right after the restart fit together?",
};

/** Returns the hint for a failed check, or undefined if none fits. Text in backticks is code. */
export function chooseHint(
  hints: CheckHints | undefined,
  failure: Failure,
  language: LanguageName = "typescript",
): string | undefined {
  const { nan, exceptions } = LANGUAGE_HINTS[language];
  const { name, message, counterexample, stage = Infinity, openRecipes = [] } = failure;
  if (counterexample?.isEndless) return undefined;
  // A field that is NaN from the start often just means "not yet".
  const nanStep = counterexample?.firstNaN?.step;
  if (nan && nanStep !== undefined && (nanStep > 0 || message.includes("NaN"))) return nan;

  // A saved test has a name of its own, but its run names the check.
  const checkName = counterexample?.stall?.underlyingCheck ?? counterexample?.check ?? name;
  const hasThrown = checkName === NO_EXCEPTION.name || counterexample?.position !== undefined ||
    counterexample?.exception !== undefined;
  const candidates = hasThrown
    ? listExceptionHints(hints ?? {}, counterexample?.exception?.text ?? message, exceptions)
    : listCheckHints(hints, checkName);
  const facts = counterexample ? listRunFacts(counterexample) : undefined;
  return [INTERRUPTED_RECOVERY, RETRIED_WRITE, ...candidates]
    .filter(({ fromStage = 1 }) => fromStage <= stage)
    .filter(({ fromStage = 1, needsRecipe }) => !needsRecipe || openRecipes.includes(fromStage))
    .find((hint) => fits(hint, facts))?.text;
}

/** Without a run, no fact is known to be true or false. */
function fits({ when = [], unless = [] }: Hint, facts: ReadonlySet<RunFact> | undefined): boolean {
  if (facts === undefined) return when.length === 0 && unless.length === 0;
  return when.every((fact) => facts.has(fact)) && !unless.some((fact) => facts.has(fact));
}

/** Returns the hints for an exception, the most specific first. */
function listExceptionHints(
  hints: CheckHints,
  exceptionText: string,
  kinds: LanguageHints["exceptions"],
): Hint[] {
  const prefix = `${NO_EXCEPTION.name}: `;
  const candidates = Object.keys(hints).filter((key) =>
    key.startsWith(prefix) &&
    key.slice(prefix.length).split("|").some((words) => exceptionText.includes(words))
  ).flatMap((key) => listCheckHints(hints, key));
  const builtIn = kinds.find(({ pattern }) => pattern.test(exceptionText));
  if (builtIn?.isMissingValue) {
    candidates.push(...listCheckHints(hints, NO_EXCEPTION.name), MISSING_AFTER_CRASH);
  }
  if (builtIn !== undefined) {
    const name = builtIn.pattern.exec(exceptionText)!.slice(1).find(Boolean);
    candidates.push({ text: builtIn.hint(name ?? "") });
  }
  const line = /\(line (\d+)\)/.exec(exceptionText)?.[1];
  if (line === undefined) return candidates;
  return candidates.map((hint) => ({ ...hint, text: `Look at line ${line}. ${hint.text}` }));
}
