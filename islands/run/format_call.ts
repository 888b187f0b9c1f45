import type { Data } from "@/engine/types.ts";
import { formatData } from "@/engine/world/format_data.ts";
import { type PythonClasses, PythonNotation } from "@/languages/python/notation.ts";
import type { Call } from "./call_protocol.ts";
import type { Runtime } from "./runtime.ts";

const SHOWN_LENGTH_MAX = 120;

/** A program's language and API, which decide how messages about it spell names and values. */
export interface Notation extends Pick<Runtime, "language" | "api"> {
  /** For Python. Default: none, so every object is shown as a dict. */
  readonly classes?: PythonClasses;
}

/** Formats a call for a message: `merge({Ana: 1}, {})`. */
export function formatCall({ name, args }: Call, notation: Notation): string {
  const formattedArgs = args.map((value) => formatShortData(value, notation));
  return `${translateText(name, notation)}(${formattedArgs.join(", ")})`;
}

/** Formats a value for a message, and cuts off a long one. */
export function formatShortData(value: Data, { language, classes }: Notation): string {
  const text = language.name === "python"
    ? new PythonNotation(classes ?? { findClass: () => undefined }).format(value)
    : formatData(value);
  return text.length > SHOWN_LENGTH_MAX ? `${text.slice(0, SHOWN_LENGTH_MAX)}…` : text;
}

/** Gives a text that was written for TypeScript the names of a program's language. */
export function translateText(text: string, { language, api }: Notation): string {
  return language.translateText?.(text, api) ?? text;
}
