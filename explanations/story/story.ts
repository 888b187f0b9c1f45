/** The story of a run, which every view shows: pages, the terminal and Gradescope. */
import type { Sentence } from "../sentence.ts";

export interface Story {
  /** Says who runs the program: "n1 runs your code. The test plays n2 and n3." */
  readonly cast: Sentence;
  /**
   * The rows to show at first, in order. Steps and folds cover each step of the trace once, except that
   * a `settle` which only lets time pass may have no row.
   */
  readonly rows: readonly StoryRow[];
  /** The step to look at first. It has a row of its own, unless the trace is empty. */
  readonly startStep: number;
  /** The steps that never fold. */
  readonly namedSteps: ReadonlySet<number>;
  /** Those among them that a view keeps longest: the start, the main fault and the decisions. */
  readonly keySteps: ReadonlySet<number>;
  /** Tells any step of the trace, such as one that the reader has unfolded. */
  tellStep(step: number): StepRow;
  /** Tells consecutive steps in one row. */
  tellFold(firstStep: number, lastStep: number): FoldRow;
}

export type StoryRow = StepRow | FoldRow | EndRow;

interface Row {
  /** One sentence, without a period at its end. It can be longer than a line. */
  readonly sentence: Sentence;
  /** Virtual time of the step, of a fold's last step, or of the run's end. */
  readonly timeMs: number;
  /** Marks the one row at which the check fails: "second yes in term 5", or "fails here". */
  readonly failureLabel?: string;
}

export interface StepRow extends Row {
  readonly kind: "step";
  readonly step: number;
}

export interface FoldRow extends Row {
  readonly kind: "fold";
  readonly firstStep: number;
  readonly lastStep: number;
}

/** One of the few rows after the last step of a stall: how the run goes on, and how it ends. */
export interface EndRow extends Row {
  readonly kind: "end";
}

export interface StoryOptions {
  /** The check's message. Older counterexamples name their steps only there. */
  readonly message?: string;
  /** Folds more steps to get down to this many rows, but never one that the failure names. */
  readonly rowsMax?: number;
  /** Steps that an answer of the debugger names. They never fold. */
  readonly answerSteps?: readonly number[];
  /** True if the reader did not write the program: "the program" replaces "your code". */
  readonly isOthers?: boolean;
  /** True if the trace hides the program's fields, timers and disk, as that of a solution does. */
  readonly isRedacted?: boolean;
  /** True if the reader also sees each step's message and the nodes' states. Rows are then shorter. */
  readonly hasBoard?: boolean;
}
