import {
  type CheckHints,
  FACT_PREFIXES,
  type Hint,
  listCheckHints,
  PLAIN_FACTS,
  type RunFact,
} from "@/engine/check_hints.ts";
import { listPlans } from "@/engine/check_plans.ts";
import type { Check } from "@/engine/suite.ts";

/** About two lines beside the editor. */
const LENGTH_MAX = 170;
const SENTENCES_MAX = 2;

/** The more general fact that follows from a fact, or from all facts with a prefix. */
const IMPLIED_FACTS: ReadonlyMap<string, RunFact> = new Map([
  ["crash", "fault"],
  ["clock jump", "fault"],
  ["loss", "fault"],
  ["duplicate", "fault"],
  ["own crash", "crash"],
  ["crash before saving", "crash"],
  ["unsynced write", "crash"],
  ["fails on a restart", "crash"],
  ["lost", "loss"],
  ["no timer", "stall"],
  ["retries", "stall"],
  ["unanswered", "stall"],
  ["repeated", "retries"],
]);

/** Checks an exercise's hints, and returns each problem with its fix. */
export function findHintProblems(checkHints: CheckHints): string[] {
  return Object.keys(checkHints).flatMap((name) =>
    listCheckHints(checkHints, name).flatMap((hint, index, hints) =>
      [...findTextProblems(hint.text), ...findConditionProblems(hint, hints.slice(0, index))]
        .map((problem) => `hint ${index + 1} of ${name} ${problem}`)
    )
  );
}

/** Returns a problem for each hint that names a plan which none of these checks has. */
export function findUnknownRuns(checkHints: CheckHints, checks: readonly Check[]): string[] {
  const known = new Set(listPlans(checks).map(({ name }) => `run: ${name}`));
  return Object.keys(checkHints).flatMap((name) =>
    listCheckHints(checkHints, name).flatMap(({ when = [], unless = [] }) => [...when, ...unless])
      .filter((fact) => fact.startsWith("run: ") && !known.has(fact))
      .map((fact) => `a hint of ${name} depends on "${fact}", which is no plan: correct its name`)
  );
}

function findTextProblems(text: string): string[] {
  if (typeof text !== "string" || text === "") return ["has no text: write one"];
  const problems: string[] = [];
  const prose = text.replace(/`[^`]*`/g, "Code");
  if (text.length > LENGTH_MAX || prose.split(/[.?!] (?=[A-Z])/).length > SENTENCES_MAX) {
    problems.push(
      `is too long: keep to one idea, in ${SENTENCES_MAX} sentences and ${LENGTH_MAX} characters`,
    );
  }
  if (prose.includes("`")) problems.push("has an open backtick: close it");
  return problems;
}

function findConditionProblems(hint: Hint, earlierHints: readonly Hint[]): string[] {
  const { when = [], unless = [] } = hint;
  if (![when, unless].every(Array.isArray)) return ['needs its facts in a list, such as ["crash"]'];
  const problems = [...when, ...unless].filter((fact) => !isFact(fact)).map((fact) =>
    `has the unknown fact "${fact}": choose one from "Facts" in docs/hints.md`
  );
  if (when.some((fact) => unless.includes(fact))) {
    problems.push("has the same fact in `when` and `unless`: remove one");
  }
  const shadowIndex = earlierHints.findIndex((earlier) =>
    (earlier.fromStage ?? 1) <= (hint.fromStage ?? 1) &&
    (!earlier.needsRecipe || (hint.needsRecipe && earlier.fromStage === hint.fromStage)) &&
    new Set(earlier.when).isSubsetOf(new Set(when.flatMap(addImpliedFacts))) &&
    new Set(earlier.unless).isSubsetOf(new Set(unless))
  );
  if (shadowIndex >= 0) {
    problems.push(`is never shown, since hint ${shadowIndex + 1} fits all its runs: move it up`);
  }
  return problems;
}

function isFact(text: string): boolean {
  return PLAIN_FACTS.some((fact) => fact === text) ||
    FACT_PREFIXES.some((prefix) => text.startsWith(`${prefix}: `));
}

function addImpliedFacts(fact: string): string[] {
  const implied = IMPLIED_FACTS.get(fact.split(":")[0]);
  return implied === undefined ? [fact] : [fact, ...addImpliedFacts(implied)];
}
