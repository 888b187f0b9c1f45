import type { Suite } from "@/engine/suite.ts";
import type { Guest } from "@/engine/world/guest.ts";
import type { Probe } from "./probe.ts";

/** A language in which learners write programs. Its code is in `languages/<name>/`. */
export interface Language {
  /** Name in the HTTP API, in the database and on the command line. */
  readonly name: string;
  readonly title: string;
  /** Ending of its files, with the dot. */
  readonly extension: string;
  /** Characters that begin a comment. */
  readonly comment: string;
  /** Its subfolder in `exercises/<slug>/` and `solutions/<slug>/`, with a slash, or "". */
  readonly subfolder: string;
  /** Factor for the limits of CPU time. */
  readonly cpuFactor: number;
  /**
   * Set if programs need an image: a file with the language's runtime. It is built from these
   * packages of deno.json, and from `languages/<name>/runtime/`.
   */
  readonly imagePackages?: readonly string[];
  /**
   * Returns a sentence, or a text in Markdown, with the names that this language uses instead of
   * those in `api.ts`. Default: the text stays as it is.
   *
   * @param api text of the exercise's API file in this language.
   */
  translateText?(text: string, api: string): string;
}

/** Advice on a language's usual mistakes. Text between backticks is code. */
export interface LanguageHints {
  /** For a run with NaN, if the language computes that by accident. */
  readonly nan?: string;
  /** The first that matches an exception's text applies. Those of the context explain themselves. */
  readonly exceptions: readonly {
    readonly pattern: RegExp;
    /** @param name the pattern's first group that has matched. */
    readonly hint: (name: string) => string;
    /** True if a value is missing. The exercise may know which values can be. */
    readonly isMissingValue?: true;
  }[];
}

/** A learner's program, and what the exercise expects of it. */
export interface Program {
  readonly source: string;
  readonly exports: Suite["exports"];
  /** Text of the exercise's API file. A language without an image does not read it. */
  readonly api?: string;
  /** Maximum fuel of all its calls together. Default: the limit of a submission. */
  readonly fuelTotal?: number;
}

/** Listeners for a replay that shows what a program does. They slow it down. */
export interface ProgramListeners {
  /** Called with the line number of each statement before it runs. */
  readonly onLine?: (line: number) => void;
  /** Called with the values that the program prints. */
  readonly onLog?: (...values: unknown[]) => void;
  /** Gets the outline of the program, and its values as it runs. */
  readonly probe?: Probe;
}

/**
 * Loads a program, without access to anything and with a fuel meter.
 *
 * @throws GuestError with a message for the learner. `instantiate` may throw it instead.
 */
export type CreateGuest = (program: Program, listeners?: ProgramListeners) => Guest;

/** Prepares to run a language's programs. Its result can load any number of them. */
export type OpenRuntime = (image?: Uint8Array) => CreateGuest;
