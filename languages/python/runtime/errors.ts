import type { SourcePosition } from "@/engine/types.ts";
import { createDataLimitError } from "@/engine/world/data_limit.ts";
import { type Limit, LimitExceededError } from "@/engine/world/guest.ts";
import { MEMORY_BYTES_MAX, OutOfMemoryError } from "./machine.ts";

/** Maximum fuel of one call: loop iterations of the interpreter, about one for each instruction. */
export const FUEL_PER_CALL = 20_000_000;
/** Maximum fuel of a whole submission. */
export const FUEL_TOTAL = 4_000_000_000;

/** An exception of Python, as `explain` in `inside/host.py` describes it. */
export interface PythonException {
  readonly name: string;
  readonly message: string;
  readonly isValueError: boolean;
  readonly position: SourcePosition | undefined;
}

const exceptions = new WeakMap<object, PythonException>();

/** Returns the error that stands for an exception. Checks ask for a RangeError, not a ValueError. */
export function toError(exception: PythonException): Error {
  const error = exception.isValueError
    ? new RangeError(exception.message)
    : Object.defineProperty(new Error(exception.message), "name", { value: exception.name });
  exceptions.set(error, exception);
  return error;
}

/** Returns the exception that a result of `toError` stands for. */
export function findException(thrown: unknown): PythonException | undefined {
  return exceptions.get(thrown as object);
}

/** A value cannot cross between Python and the engine. Python sees a TypeError. */
export class NotDataError extends TypeError {}

/** A value is too large to leave Python. */
export class TooLargeError extends NotDataError {}

/** Thrown through Python by the host's functions, so that no `except` can catch it. */
export class StopError extends Error {
  /** @param problem for the limit "output": the value, and what is wrong with it. */
  constructor(readonly limit: Limit, problem: string = limit) {
    super(problem);
  }
}

export function isStackOverflow(error: unknown): boolean {
  return error instanceof Error && findException(error) === undefined &&
    /^(?:Maximum call stack size exceeded|too much recursion)/.test(error.message);
}

/** Explains an error that has interrupted the interpreter. */
export function toLimitError(
  error: unknown,
  hasFuel: boolean,
  line: number | undefined,
): LimitExceededError {
  const limit = findLimit(error, hasFuel);
  if (limit === "output") return createDataLimitError((error as StopError).message, line);
  const where = line === undefined ? "" : ` in line ${line}`;
  const message = limit === undefined
    ? `Python stopped${where}: ${error instanceof Error ? error.message : "it crashed"}.`
    : describeLimit(limit, where);
  return new LimitExceededError(limit ?? "memory", message, line === undefined ? line : { line });
}

function findLimit(error: unknown, hasFuel: boolean): Limit | undefined {
  if (error instanceof StopError) return error.limit;
  if (error instanceof OutOfMemoryError) return "memory";
  if (isStackOverflow(error)) return "depth";
  return hasFuel ? undefined : "fuel";
}

function describeLimit(limit: Limit, where: string): string {
  if (limit === "depth") {
    return `Your program ran out of depth${where}: a recursion that does not end, or a very ` +
      "deep one.";
  }
  if (limit === "memory") {
    return `Your program ran out of memory${where}: Python has ` +
      `${
        MEMORY_BYTES_MAX / 2 ** 20
      } MB for all nodes. Look for a list, a dict or a text that only grows.`;
  }
  return `Your program ran out of fuel${where}: one call took more than ` +
    `${FUEL_PER_CALL / 1e6} million steps, or all of them together more than ` +
    `${FUEL_TOTAL / 1e9} billion. Most often this is a loop that does not end.`;
}
