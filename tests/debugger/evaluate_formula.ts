/** Evaluates formulas in JavaScript, or in an unchanged Pyodide, which cannot start after lockdown. */
import { loadPyodide } from "pyodide";
import type { LanguageName } from "@/languages/languages.ts";

/** Each returns a value as text. */
const EVALUATORS: Record<LanguageName, (code: string) => string> = {
  typescript: (code) => Deno.inspect(new Function(`return ${code}`)()),
  python: (await loadPyodide()).runPython(`
import math, warnings
warnings.simplefilter("ignore")
lambda code: repr(eval(code))`),
};

/** Returns whether a note such as `votes = 1 + 2 → 3` is false, or no valid code. */
export function isFalseFormula(note: string, language: LanguageName = "typescript"): boolean {
  const [, formula, result] = /^(?:returns |\w+: |\w+=(?!=)|.*? = )?(.*) → (.*)$/.exec(note)!;
  const evaluate = EVALUATORS[language];
  try {
    // An operand that is shown as skipped throws if it is needed.
    return evaluate(formula.replaceAll("…", "skipped()")) !== evaluate(result);
  } catch (error) {
    // A formula may name one of the program's classes.
    return !/\b[A-Z]\w+'? is not defined/.test(String(error));
  }
}
