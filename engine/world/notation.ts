/** Lets sentences and traces show a program's data as its own language writes it. */
import type { Data, DataTypes } from "../types.ts";
import { type Json, toJson } from "./to_json.ts";

/** The way in which a language other than TypeScript writes data. */
export interface Notation {
  /** Formats output of `copyData` for a sentence. */
  format(value: Data): string;
  /**
   * Returns the types that `json`, the result of `toJson(value)`, has lost.
   *
   * @param isProvided true if the exercise's code has made the value, and not the program.
   */
  findTypes(value: unknown, json: Json, isProvided?: boolean): DataTypes;
}

/**
 * The notation of the program under test. Monitors write sentences without access to the program,
 * so each suite and each world sets it when it starts. Undefined for TypeScript.
 */
export let notation: Notation | undefined;

export function setNotation(ofProgram: Notation | undefined): void {
  notation = ofProgram;
}

/** Converts data to the fields `payload` and `types` of a trace. */
export function describePayload(
  value: Data,
  isProvided = false,
): { payload: Json; types?: DataTypes } {
  const payload = toJson(value);
  return { payload, ...notation && { types: notation.findTypes(value, payload, isProvided) } };
}
