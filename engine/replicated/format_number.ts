import type { Data } from "../types.ts";

/** Formats a value that should be a number for an error message. */
export function formatNumber(value: Data): string {
  if (typeof value === "object" && value !== null) return "an object";
  if (typeof value === "bigint") return `the bigint ${String(value).slice(0, 20)}n`;
  return typeof value === "string" ? JSON.stringify(value.slice(0, 20)) : String(value);
}

/** @deprecated Use `formatNumber`. */
export { formatNumber as showNumber };
