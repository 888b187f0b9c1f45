/** Matches a call in V8's stack trace, and captures its file, line and column. */
const CALL = /^ +at (?:.*? \()?(.*:\d+:\d+)\)?$/gm;

/** Number of calls in a trace. A runtime may need more than the default 10 to start some I/O. */
const CALLS_MAX = 50;

/** Returns the current stack trace, without the call of `entry` and the calls that it has made. */
export function traceCallers(entry: (...values: never[]) => unknown): string {
  const v8Error = Error as { stackTraceLimit?: number; captureStackTrace?(...of: object[]): void };
  const { stackTraceLimit } = v8Error;
  const trace = { stack: "" };
  v8Error.stackTraceLimit = CALLS_MAX;
  v8Error.captureStackTrace?.(trace, entry);
  v8Error.stackTraceLimit = stackTraceLimit;
  return trace.stack;
}

/** Returns the first place in a stack trace that is not in the runtime's own code. */
export function findCallSite(stack: string): string | undefined {
  return Array.from(stack.matchAll(CALL), ([, place]) => place)
    .find((place) => !/^(?:node|ext):/.test(place));
}
