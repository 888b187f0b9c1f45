/** An exercise's `checkHints`: their format, and how to read them. `docs/hints.md` defines each fact. */
import { NO_EXCEPTION } from "./no_exception.ts";

/** Facts about a failing run that a hint can depend on. */
export const PLAIN_FACTS = [
  "fault",
  "crash",
  "own crash",
  "crash before saving",
  "crash during recovery",
  "unsynced write",
  "clock jump",
  "delivery",
  "loss",
  "duplicate",
  "reordering",
  "stall",
  "no timer",
  "idle timer",
  "retries",
  "fails on a command",
  "fails on a timer",
  "fails on a restart",
  "long wait",
  "long run",
  "large number",
  "similar ids",
] as const;

/** Beginnings of the facts that name something, as in "lost: Accept". */
export const FACT_PREFIXES = [
  "sent",
  "received",
  "lost",
  "repeated",
  "unanswered",
  "fails on",
  "fails sending",
  "label",
  "calls",
  "run",
] as const;

export type FactPrefix = typeof FACT_PREFIXES[number];

export type RunFact = typeof PLAIN_FACTS[number] | `${FactPrefix}: ${string}`;

/** One idea, for the runs that it fits. */
export interface Hint {
  /** Facts that must all be true of the run. */
  readonly when?: readonly RunFact[];
  /** Facts that must all be false. */
  readonly unless?: readonly RunFact[];
  /** The last stage that the hint speaks of. Run does not show it in earlier stages. */
  readonly fromStage?: number;
  /** True if it gives the fix away. It then waits until the recipe of `fromStage` is open. */
  readonly needsRecipe?: boolean;
  /** One or two short sentences. Text between backticks is code. */
  readonly text: string;
}

/**
 * Hints by the name of a check. Learners see the first one that fits the failing run, and a plain
 * string fits every run.
 *
 * Those for "no-exception" apply if a value is missing, and those for "no-exception: A|B" if the
 * exception's text contains A or B.
 */
export type CheckHints = Readonly<Record<string, string | readonly (Hint | string)[]>>;

/** For a stall with an idle timer. The run cannot tell a wrong name from a wrong condition. */
export const MISSPELLED_TIMER: Hint = {
  when: ["idle timer", "no timer"],
  text:
    "A timer fired, and `onTimer` did nothing. Step through it with the name that you gave `setTimer`: why does it find nothing to do?",
};

/** Returns an exercise's hints for a check, in order. A check need not have any. */
export function listCheckHints(hints: CheckHints | undefined, name: string): Hint[] {
  if (hints === undefined || !Object.hasOwn(hints, name)) return [];
  return [hints[name]].flat().map((hint) => typeof hint === "string" ? { text: hint } : hint);
}

/** Returns the text of a check's most general hint: the last one that needs no recipe. */
export function findCheckHint(hints: CheckHints | undefined, name: string): string | undefined {
  return listCheckHints(hints, name).findLast(({ needsRecipe }) => !needsRecipe)?.text;
}

/** Returns the hints for these checks, and those for exceptions. */
export function selectCheckHints(hints: CheckHints, names: readonly string[]): CheckHints {
  return Object.fromEntries(
    Object.entries(hints).filter(([key]) =>
      names.includes(key) || key.startsWith(NO_EXCEPTION.name)
    ),
  );
}
