import type { CheckResult, Outcome, SourcePosition, Stats } from "@/engine/types.ts";
import type { ProgramWarning } from "@/engine/world/guest.ts";
import type { LanguageName } from "@/languages/languages.ts";
import type { PhaseTimes } from "./verify_verdict.ts";

/**
 * Verdict of a submission, as JSON. The same submission, grader, engine and seeds give the same
 * bytes, apart from `stats.milliseconds`.
 */
export interface SubmissionVerdict {
  readonly version: 1;
  readonly slug: string;
  /** Missing for TypeScript. */
  readonly language?: LanguageName;
  readonly verdict: Outcome | "not gradable" | "our fault";
  /** Why grading did not finish; empty if it did. */
  readonly reason: string;
  /** Where a program that cannot be loaded has its error, if known. Missing in older verdicts. */
  readonly position?: SourcePosition;
  /** From 0 to 100: see `engine/scoring/`. */
  readonly score: number;
  /**
   * How the score came about, by the rule at the time of grading. Missing in older verdicts, if no
   * check has a result, and for suites without `scoring`.
   */
  readonly scoreReason?: string;
  /** Set if the verdict is a finding of the deep check. */
  readonly isFromDeepCheck?: true;
  readonly checks: readonly CheckResult[];
  /** Likely mistakes, also in a program that passes. Missing if there are none. */
  readonly warnings?: readonly ProgramWarning[];
  /** SHA-256, in hexadecimal. */
  readonly hashes: {
    readonly submission: string;
    readonly grader: string;
    /** Covers the language's runtime, too. */
    readonly engine: string;
  };
  readonly seeds: readonly number[];
  readonly stats: Stats & {
    readonly milliseconds: number;
    /** Time spent in each phase. Missing in older verdicts. */
    readonly times?: PhaseTimes;
  };
}

/** Returns a verdict without its times, so that two verdicts can be compared byte by byte. */
export function removeVerdictTimes(verdict: SubmissionVerdict): SubmissionVerdict {
  const { times: _, ...stats } = verdict.stats;
  return { ...verdict, stats: { ...stats, milliseconds: 0 } };
}

/** The first check that a submission has failed, before it has a verdict. */
export interface FirstFailure {
  /** The check's index in the verdict's list. */
  readonly place: number;
  readonly check: CheckResult;
}
