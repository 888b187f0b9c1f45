/** A program with one mistake, for "Find it". Contains the answer, so browsers never get it. */
export interface MistakeTask extends MistakeProgram {
  /** Name of the mutant, under which a learner's result is stored. */
  readonly mutant: string;
  /** Explanation of the mistake, shown after the answer. */
  readonly why: string;
  /** The same program and mistake in other languages, by the language's name. */
  readonly translations: Readonly<Partial<Record<string, MistakeProgram>>>;
}

/** A task's program in one language, and the place of its mistake. */
export interface MistakeProgram {
  readonly source: string;
  readonly corrected: string;
  /** Lines of `source` that are accepted as the answer, from 1. */
  readonly lines: readonly number[];
  /** First and last line of the part that is shown at first. */
  readonly part: readonly [first: number, last: number];
  /** Name of the function that contains the mistake, such as `Receiver.onMessage`; "" if none. */
  readonly where: string;
  /** First and last line of this function; both are 0 if there is none. */
  readonly whereLines: readonly [first: number, last: number];
}

/** The tasks about one program: that of a puzzle, or the solution of an exercise. */
export interface MistakeGroup {
  readonly slug: string;
  readonly kind: "puzzle" | "exercise";
  readonly title: string;
  readonly about: string;
  /** Properties of the program. Learners predict which one the mistake breaks. */
  readonly properties: readonly { readonly name: string; readonly promise: string }[];
  /** Texts of a puzzle's API files, by the name of a language whose runtime needs one. */
  readonly apis?: Readonly<Partial<Record<string, string>>>;
  /** Tasks, from easy to hard. */
  readonly tasks: readonly MistakeTask[];
}
