/**
 * Globals that programs can use. They are the same on every platform: others (Temporal,
 * Float16Array, Promise, ...) are missing on some, or allow code to run outside the simulation.
 *
 * A global that JavaScript itself does not have, such as `structuredClone`, also needs its function
 * in `create_guest.ts`, and its type for the editor in `islands/language/globals.ts`. If its work
 * grows with its arguments, `instrument.ts` must charge for it.
 */
export const KNOWN_GLOBALS: ReadonlySet<string> = new Set(
  ("globalThis undefined NaN Infinity isFinite isNaN parseFloat parseInt decodeURI " +
    "decodeURIComponent encodeURI encodeURIComponent Array ArrayBuffer BigInt BigInt64Array " +
    "BigUint64Array Boolean DataView Error AggregateError EvalError RangeError ReferenceError " +
    "SyntaxError TypeError URIError Int8Array Int16Array Int32Array Uint8Array " +
    "Uint8ClampedArray Uint16Array Uint32Array Iterator JSON Map Math Number Object Reflect " +
    "RegExp Set String Symbol WeakMap WeakSet console structuredClone Date performance").split(" "),
);

const TIMER_HINT = "use this.context.setTimer() and onTimer() in a class that gets a context";
const EXPORT_HINT = "write `export` before what your file offers";

/**
 * Hints for unknown names. They must suit every exercise: some give programs a context, some a
 * clock reading, some neither.
 */
const HINTS: Readonly<Record<string, string>> = {
  crypto: "use Math.random(), which the simulator can repeat",
  setTimeout: TIMER_HINT,
  setInterval: TIMER_HINT,
  Promise: "handlers run to their end at once",
  require: "nothing can be imported, and nothing needs to be",
  module: EXPORT_HINT,
  exports: EXPORT_HINT,
};

/** Common globals that programs cannot use in the sandbox. The error message says so. */
const MISSING_GLOBALS = new Set([
  ...Object.keys(HINTS),
  ...("process Deno window self document fetch Buffer Intl Proxy Function " +
    "Temporal WeakRef FinalizationRegistry SharedArrayBuffer Atomics queueMicrotask setImmediate " +
    "clearTimeout clearInterval Float32Array Float64Array Float16Array WebAssembly Worker " +
    "localStorage").split(" "),
]);

/** Returns the error message for an undefined name. */
export function describeUnknownName(name: string): string {
  if (!MISSING_GLOBALS.has(name)) return `${name} is not defined`;
  const hint = HINTS[name];
  return hint === undefined
    ? `${name} is not available here`
    : `${name} is not available here: ${hint}`;
}
