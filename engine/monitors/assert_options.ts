/** Checks of a ready-made monitor's options. With a wrong option, it could pass every program. */
import { canonicalText } from "./canonical_text.ts";

/** Throws unless each of the named options is a synchronous function. */
export function assertCallbacks<Options>(
  monitor: string,
  options: Options,
  names: readonly (keyof Options & string)[],
): void {
  for (const name of names) {
    const value = options?.[name];
    if (typeof value !== "function" || Symbol.toStringTag in value) {
      throw createOptionError(monitor, { name, value, expected: "a synchronous function" });
    }
  }
}

/** Throws unless the value is a finite number of milliseconds. */
export function assertDuration(monitor: string, name: string, value: number): void {
  if (Number.isFinite(value) && value >= 0) return;
  throw createOptionError(monitor, { name, value, expected: "a number of milliseconds" });
}

function createOptionError(
  monitor: string,
  { name, value, expected }: { name: string; value: unknown; expected: string },
): TypeError {
  const given = typeof value === "function" ? "async or a generator" : canonicalText(value);
  return new TypeError(`The suite cannot use ${monitor}: ${name} is ${given}, not ${expected}`);
}
