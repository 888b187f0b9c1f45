import type { Counterexample, DataTypes, NodeId } from "@/engine/types.ts";
import type { Change } from "@/languages/changes.ts";
import type { LanguageName } from "@/languages/languages.ts";

/** The job of a child process that makes questions. */
export interface QuestionJob {
  readonly slug: string;
  readonly source: string;
  readonly language: LanguageName;
  /** Text of the exercise's API file, for a language with an image. */
  readonly api?: string;
  /** The same seed gives the same questions. */
  readonly seed: number;
  readonly count: number;
}

/** The answer of such a child process. */
export interface MadeQuestions {
  readonly questions: readonly ProgramQuestion[];
  /** CPU time of the whole process, including all threads. */
  readonly cpuMs: number;
}

/**
 * A question about the learner's program: if one line changes, what is the first thing that goes
 * differently in a run?
 */
export interface ProgramQuestion {
  /** The run of the unchanged program, without its source. */
  readonly run: Counterexample;
  /** In the order of their steps. */
  readonly options: readonly Outcome[];
  /** Index of the right option. Its change is the one that the question is about. */
  readonly answer: number;
  /** The run with that change, up to the difference. */
  readonly changedRun: Counterexample;
  /** A promise of the public suite that the change breaks in one of its runs, if one was found. */
  readonly promise?: string;
}

/** A change, and the first step of a run in which it shows. */
export interface Outcome {
  readonly change: Change;
  readonly step: number;
  /** Empty if the change does not show. Then the step is the run's last. */
  readonly differences: readonly Difference[];
}

/** One thing that a node does differently. */
export interface Difference {
  /** "fire" is a timer that is not set. */
  readonly kind: "send" | "reply" | "apply" | "note" | "fire";
  /** The type of a message, the label of a note, or the name of a timer. May be empty. */
  readonly name: string;
  /** The receivers of a message. */
  readonly to: readonly NodeId[];
  /** Whether only the unchanged program does it, only the changed one, or both with other data. */
  readonly how: "missing" | "added" | "altered";
  /** The data. Of an altered message, only the fields that differ; of a missing one, only if needed. */
  readonly payload?: unknown;
  readonly types?: DataTypes;
}
