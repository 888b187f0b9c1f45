import type { Data } from "@/engine/types.ts";
import { getLanguage, type LanguageName } from "@/languages/languages.ts";
import type { PythonClasses } from "@/languages/python/notation.ts";
import type { WarmUpName } from "@/lib/warm_ups.ts";
import type { ProgramSource } from "../run/call_protocol.ts";

/** A function or method that learners write. */
export interface LearnerFunction<Args extends readonly Data[], Result> {
  readonly name: string;
  /** Completes the sentence "It must return ...". */
  readonly returns: string;
  /** Checks a result. The figure must be able to draw every value that passes. */
  readonly isResult: (value: unknown) => value is Result;
  /** Never set. It only carries the types of the arguments. */
  readonly args?: Args;
}

/** A call with its right result. */
export interface Example<Args, Result> {
  readonly args: Args;
  readonly expected: Result;
  /** A sentence that says why. Shown if the learner's result differs. */
  readonly because: string;
}

/** A task of five minutes: the learner writes one function, and a figure runs with it. */
export interface WarmUp<Args extends readonly Data[] = readonly Data[], Result = Data> {
  readonly name: WarmUpName;
  readonly function: LearnerFunction<Args, Result>;
  /** Two or three sentences, with TypeScript's words. Text in backticks is shown as code. */
  readonly task: string;
  readonly code: Readonly<Record<LanguageName, WarmUpCode>>;
  /** Does what the starters do, so that the figure needs no worker before the first run. */
  runStarter(...args: Args): Result;
  /** They decide whether the function is right. The first one that fails is shown. */
  readonly examples: readonly Example<Args, Result>[];
  /** A sentence that says what to try in the figure, once the function is right. */
  readonly whatToTry: string;
  /** The exercise whose program can replace the function, once the learner has passed it. */
  readonly exercise?: WarmUpExercise;
}

/** A warm-up's function in one language. */
export interface WarmUpCode {
  /** The editor's first text. It exports the function, which is wrong in an instructive way. */
  readonly starter: string;
  readonly solution: string;
  /** For a language whose runtime reads an API file: one that declares the function. */
  readonly api?: string;
  /** The classes of `api`, for the page's messages. Python runs only in a worker. */
  readonly classes?: PythonClasses;
}

/** A learner's program, with everything that a runtime needs to load it. */
export interface LearnerCode extends ProgramSource, Pick<WarmUpCode, "classes"> {
  readonly language: ReturnType<typeof getLanguage>;
  readonly api: string;
}

export interface WarmUpExercise extends Pick<ProgramSource, "exports"> {
  readonly slug: string;
  /** Name of the program in "Run your ...", such as "GCounter". */
  readonly programName: string;
  /** A sentence that says how to attack the program in the figure. */
  readonly whatToTry: string;
}

/** Returns the program for a text of a warm-up's editor. Default: the starter. */
export function createFunctionCode(
  warmUp: WarmUp,
  language: LanguageName,
  source = warmUp.code[language].starter,
): LearnerCode {
  const { api = "", classes } = warmUp.code[language];
  const exports = { [warmUp.function.name]: "function" } as const;
  return { source, exports, language: getLanguage(language), api, classes };
}

/** Describes a function that returns true or false. */
export function describePredicate<Args extends readonly Data[]>(
  name: string,
): LearnerFunction<Args, boolean> {
  return { name, returns: "true or false", isResult: (value) => typeof value === "boolean" };
}
