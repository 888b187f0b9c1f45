import type { SourcePosition } from "../types.ts";
import { LimitExceededError } from "./guest.ts";

/** A subclass would give programs a prototype that the sandbox has not frozen. */
const dataLimitErrors = new WeakSet<object>();

/**
 * Marks an error that says a program handed over too much data at once. The program then runs
 * out, and in a sandbox it cannot catch the error. Only `check()` reports an ordinary exception.
 */
export function markAsDataLimit<Marked extends Error>(error: Marked): Marked {
  dataLimitErrors.add(error);
  return error;
}

export function isDataLimit(thrown: unknown): boolean {
  return dataLimitErrors.has(thrown as object);
}

/** Creates the error that stops a program, from the message of a marked one. */
export function createDataLimitError(problem: string, line?: number): LimitExceededError {
  const where = line === undefined ? "" : ` in line ${line}`;
  const position: SourcePosition | undefined = line === undefined ? undefined : { line };
  const message = `Your program exceeded a limit${where}: ${problem}.`;
  return new LimitExceededError("output", message.toWellFormed(), position);
}
