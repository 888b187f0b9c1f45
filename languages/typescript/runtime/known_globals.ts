import type { Topic } from "./advice.ts";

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

const MISSING_NAMES: Partial<Record<Topic, string>> = {
  timer: "setTimeout setInterval setImmediate clearTimeout clearInterval clearImmediate",
  async: "Promise queueMicrotask",
  require: "require",
  exports: "module exports",
  code: "Function WebAssembly",
  random: "crypto",
  floats: "Float16Array Float32Array Float64Array",
  host: "process Deno global window self document fetch WebSocket Worker localStorage",
  other: "Buffer TextEncoder TextDecoder EventTarget Intl Proxy Temporal WeakRef " +
    "FinalizationRegistry SharedArrayBuffer Atomics",
};

/** Common globals that programs cannot use in the sandbox, each with the topic of its advice. */
export const MISSING_GLOBALS: ReadonlyMap<string, Topic> = new Map(
  Object.entries(MISSING_NAMES).flatMap(([topic, names]) =>
    names.split(" ").map((name) => [name, topic as Topic] as const)
  ),
);

/** Returns the error message for an undefined name. */
export function describeUnknownName(name: string): string {
  return MISSING_GLOBALS.has(name) ? `${name} is not available here` : `${name} is not defined`;
}
