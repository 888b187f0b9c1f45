import type { LanguageName } from "@/languages/languages.ts";
import { PYTHON_STYLES } from "./python.ts";
import { TYPESCRIPT_STYLES } from "./typescript.ts";

export const STYLES = [
  "other names",
  "enums",
  "constants",
  "private fields",
  "getters",
  "a function in a field",
  "top-level state",
  "debug prints",
] as const;

export type Style = typeof STYLES[number];

/** For each style, a function that rewrites a program. */
export type Styles = Readonly<Record<Style, (source: string) => string | undefined>>;

/**
 * Rewrites a program in another style, without changing what it does. TypeScript loses its types,
 * and keeps its line numbers. Returns undefined if the style finds nothing that is safe to change.
 */
export function restyle(
  source: string,
  style: Style,
  language: LanguageName = "typescript",
): string | undefined {
  // A program may create several clocks or replicas, which top-level variables would join.
  if (style === "top-level state" && !/\b(?:onMessage|on_message)\(/.test(source)) return undefined;
  return { typescript: TYPESCRIPT_STYLES, python: PYTHON_STYLES }[language][style](source);
}
