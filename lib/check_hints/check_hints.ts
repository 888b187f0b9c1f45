/**
 * Hints for a program that fails a check, by the check's name. Text between backticks is code.
 * `chooseHint` shows the part that fits a run.
 *
 * The hint for "no-exception" is shown if a value is missing. One for "no-exception: A|B" is shown
 * if the exception's text contains A or B.
 */
export type CheckHints = Readonly<Record<string, string>>;

/** Name of the check that the engine adds to every exercise. */
export const EXCEPTION_CHECK = "no-exception";

/** @deprecated `chooseHint` has a hint for each kind of exception. */
export const DEFAULT_HINTS: CheckHints = {
  [EXCEPTION_CHECK]: "Read the error, and look at the values in the line that threw it.",
};

/** Returns an exercise's hint for a check. Exercises need not have one for every check. */
export function findCheckHint(hints: CheckHints | undefined, name: string): string | undefined {
  return hints !== undefined && Object.hasOwn(hints, name) ? hints[name] : undefined;
}

/** Returns the hints for these checks, and those for exceptions. */
export function selectCheckHints(hints: CheckHints, names: readonly string[]): CheckHints {
  return Object.fromEntries(
    Object.entries(hints).filter(([key]) => names.includes(key) || key.startsWith(EXCEPTION_CHECK)),
  );
}
