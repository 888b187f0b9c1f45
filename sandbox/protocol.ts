import type { DebugReply, DebugRequest } from "@/debugger/protocol.ts";
import type { ReplayRequest, ReplayResult } from "@/engine/counterexamples/replay_request.ts";
import type { CounterexampleRef } from "@/engine/counterexamples/reproduce_failure.ts";
import type { MoreRuns } from "@/engine/run_suite.ts";
import type { Sample } from "@/engine/suite.ts";
import type { CheckResult, Outcome, SourcePosition, Stats } from "@/engine/types.ts";
import type { Limit, ProgramWarning } from "@/engine/world/guest.ts";
import type { LanguageName } from "@/languages/languages.ts";
import type { Stage } from "@/lib/stages/stage.ts";

/**
 * A child process's job: a submission to grade, or a run to replay. The process reads it as one
 * line of JSON, in which `image` is a number of bytes. These bytes follow the line.
 */
export interface ChildJob {
  /** Secret that every line of output must contain. The learner's program never sees it. */
  readonly nonce: string;
  readonly slug: string;
  readonly source: string;
  /** Default: TypeScript. */
  readonly language?: LanguageName;
  /** Text of the exercise's API file, for a language with an image. */
  readonly api?: string;
  /** The language's runtime, if it needs one. */
  readonly image?: Uint8Array;
  readonly seed: number;
  /** Names of the checks to run. Default: all. */
  readonly only?: readonly string[];
  /** If true, judges all checks. Default: stops once the points are settled. */
  readonly judgesAllChecks?: boolean;
  /** A lower limit on work, for tests and benchmarks: see `SuiteOptions`. */
  readonly workMax?: number;
  /**
   * If set, the child process confirms these results of another one, instead of running the whole
   * suite.
   */
  readonly confirm?: ResultsToConfirm;
  /** If set, the child process makes these runs instead of the suite's usual ones. */
  readonly moreRuns?: MoreRuns;
  /** If set, the child process replays a schedule and returns no verdict. */
  readonly play?: ChildReplay;
  /** If true, the child process lists the failures in the suite's scripts and returns no verdict. */
  readonly wantsSignature?: boolean;
  /** If set, the child process finds the first of these that fails, and returns no verdict. */
  readonly stages?: readonly Stage[];
}

export interface ChildReplay extends ReplayRequest {
  /** If set, the child process returns only the debugger's reply to this question. */
  readonly debug?: Omit<DebugRequest, "claim">;
  /** True if the run belongs to the public suite. */
  readonly isPublic?: boolean;
}

/** A check that a program fails in a script. All of these together are its signature. */
export interface ScriptFailure {
  readonly script: string;
  readonly check: string;
}

/** The results of one child process that a second one must reproduce. */
export interface ResultsToConfirm {
  /** Counterexamples of the checks that failed. */
  readonly failures: readonly CounterexampleRef[];
  /** Names of the checks that passed. */
  readonly passed: readonly string[];
  /** The runs to repeat for the checks that passed. */
  readonly sample: Sample;
  /** True if the program did not pass, but got through the simplest runs. */
  readonly doesBasicWork?: boolean;
}

/** Time that a child process spent in each phase, in milliseconds. */
export interface ChildTimes {
  /** Time for removing types, checking the syntax, instrumenting, and evaluating the program. */
  readonly prepare: number;
  /** Time for the runs and their checks, without shrinking. */
  readonly run: number;
  /** Time for shortening failing runs to counterexamples. */
  readonly shrink: number;
}

/** The outcome of a job that a limit has ended. */
export interface RanOut {
  readonly kind: "ran out";
  readonly limit: Limit;
  readonly reason: string;
  readonly position?: SourcePosition;
}

/** One line of a child process's output. */
export type ChildMessage =
  /** The first message: the process is ready. Any later crash is the program's fault. */
  | { readonly nonce: string; readonly kind: "accepted" }
  | {
    readonly nonce: string;
    readonly kind: "check";
    readonly check: CheckResult;
    /** CPU time of the process so far, in milliseconds. */
    readonly cpuMs?: number;
  }
  /** A plan has ended, and another one begins. */
  | { readonly nonce: string; readonly kind: "plan"; readonly checksCpuMs: number }
  | {
    readonly nonce: string;
    readonly kind: "done";
    readonly verdict: Outcome;
    /** From 0 to 100. */
    readonly score: number;
    readonly doesBasicWork?: boolean;
    readonly checks: readonly CheckResult[];
    readonly warnings?: readonly ProgramWarning[];
    readonly stats: Stats;
    /** CPU time of the whole process so far, including all threads, in milliseconds. */
    readonly cpuMs: number;
    readonly times: ChildTimes;
  }
  | ({ readonly nonce: string; readonly kind: "played" } & ReplayResult)
  | { readonly nonce: string; readonly kind: "debugged"; readonly reply: DebugReply | null }
  | {
    readonly nonce: string;
    readonly kind: "signature";
    readonly failures: readonly ScriptFailure[];
  }
  | { readonly nonce: string; readonly kind: "stage"; readonly stage: number }
  /** The program could not be loaded, or a replay exceeded a limit. */
  | {
    readonly nonce: string;
    readonly kind: "not gradable";
    readonly reason: string;
    /** The place in the program that `reason` names. */
    readonly position?: SourcePosition;
  }
  /** The program exceeded a limit while it loaded. */
  | ({ readonly nonce: string } & RanOut)
  /** The engine or a check threw an exception. */
  | { readonly nonce: string; readonly kind: "our fault"; readonly reason: string };
