import type { Guest } from "../world/guest.ts";

/** The values of one call of `console.log`, as JSON data. */
export type LoggedValues = readonly unknown[];

/** A guest that also reports which lines ran, and what was logged. */
export interface LineTracingGuest extends Guest {
  /** Returns the lines that ran since the last call. */
  takeLines(): readonly number[];
  /** Returns what was logged since the last call. */
  takeLogs(): readonly LoggedValues[];
}
