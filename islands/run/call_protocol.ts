import type { Data } from "@/engine/types.ts";

/** A call of a function, a constructor or a method. */
export interface Call {
  readonly name: string;
  readonly args: readonly Data[];
}

/** An object of a learner's class, described by the calls that made it what it is. */
export interface Instance {
  readonly construction: Call;
  /** Calls of its methods so far, oldest first. */
  readonly history: readonly Call[];
}

/** A call of an exported function, or of a method if `instance` is set. */
export interface ProgramCall extends Call {
  readonly instance?: Instance;
}

/** A learner's program, and what it must export. */
export interface ProgramSource {
  readonly source: string;
  readonly exports: Readonly<Record<string, "function" | "class">>;
}

/** Requests the results of calls. No call affects another. */
export interface CallsRequest extends ProgramSource {
  readonly calls: readonly ProgramCall[];
}

/** The result of a call, or a message for the learner that says why there is none. */
export type CallOutcome<Result = Data> = { readonly result: Result } | { readonly problem: string };

/** The outcomes in the order of the calls, or the reason why the program cannot run at all. */
export type CallsAnswer =
  & ({ readonly outcomes: readonly CallOutcome[] } | { readonly problem: string })
  & {
    /** The lines that the calls printed, after those of the file's top level if it was loaded. */
    readonly printed?: readonly string[];
  };
