/** Name under which the learner's code appears in stack frames. */
export const PROGRAM_URL = "program.js";

interface CallSite {
  getScriptNameOrSourceURL(): string | null;
  getLineNumber(): number | null;
}

// V8 reads `prepareStackTrace` from the original Error, which lockdown replaces for all other code.
const OriginalError = Error;
const lineByError = new WeakMap<object, number>();

/**
 * True if the engine reports the lines of an error's stack, as only V8 does. Elsewhere, a program
 * has to keep track of its own line: see `trackLine`.
 */
export const HAS_CALL_SITES: boolean = detectCallSites();

function detectCallSites(): boolean {
  const original: unknown = Reflect.get(Error, "prepareStackTrace");
  Reflect.set(Error, "prepareStackTrace", (_: unknown, sites: unknown) => sites);
  const { stack } = new Error();
  Reflect.set(Error, "prepareStackTrace", original);
  return Array.isArray(stack);
}

/** Makes `error.stack` an empty string in Firefox and Safari. Must be called before lockdown. */
export function switchOffStacks(): void {
  // Safari gives each error a stack of its own, and so does `captureStackTrace`, which SES calls.
  Object.assign(Error, { stackTraceLimit: 0, captureStackTrace: () => {} });
  Object.defineProperty(Error.prototype, "stack", {
    get: () => "",
    set(value: unknown) {
      Object.defineProperty(this, "stack", { value, writable: true, configurable: true });
    },
    configurable: true,
  });
}

/**
 * Makes `error.stack` an empty string in V8, so that no program can read the grader's paths.
 * Records the program's innermost line for `lineOf`. Must be called after lockdown.
 */
export function hideStacks(): void {
  const prepareStackTrace = (error: object, sites: readonly CallSite[]) => {
    const site = sites.find((each) => each.getScriptNameOrSourceURL() === PROGRAM_URL);
    const line = site?.getLineNumber();
    if (typeof line === "number" && typeof error === "object" && error !== null) {
      lineByError.set(error, line);
    }
    return "";
  };
  Object.defineProperty(OriginalError, "prepareStackTrace", {
    value: prepareStackTrace,
    writable: false,
    configurable: false,
  });
}

/** Returns the line of the learner's file that caused the error, if V8 knows it. */
export function lineOf(error: unknown): number | undefined {
  if (typeof error !== "object" || error === null) return undefined;
  try {
    // Read the stack, since V8 calls `prepareStackTrace` only then.
    void (error as { stack?: unknown }).stack;
  } catch {
    return undefined;
  }
  return lineByError.get(error);
}
