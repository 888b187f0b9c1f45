/** Name of the meter in instrumented code. All inserted names begin with it, and no others may. */
export const METER = "$meter$";

/**
 * The locked-down JavaScript realm in which programs run. The sandbox provides it, so that no
 * program can be loaded before the lockdown.
 */
export interface Realm {
  /** Name that the program's code must have in stack frames, for `lineOf`. */
  readonly programUrl: string;
  /** False if `lineOf` knows no lines, so that a program has to keep track of its own. */
  readonly hasCallSites: boolean;
  /** Returns the line of the learner's file that caused an error, if it is known. */
  readonly lineOf: (error: unknown) => number | undefined;
  /** Returns the code of a function, which `toString` hides if it is instrumented. */
  readonly readCode: (value: object) => string;
  /** Freezes a value and all that can be reached from it. */
  readonly freezeDeep: <Value>(value: Value) => Value;
  readonly createCompartment: () => Compartment;
}

/** A SES compartment: a set of globals without access to anything. */
export interface Compartment {
  readonly globalThis: Record<string, unknown>;
  evaluate(source: string, options?: Readonly<Record<string, unknown>>): unknown;
}
