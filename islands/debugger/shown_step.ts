import type { DebugQuestion, Link, Note, Statement, StepValues } from "@/debugger/protocol.ts";

/** A step of a run, as the program's code shows it. */
export interface ShownStep {
  /** The program that ran. Any other code shows no values. */
  readonly source: string;
  readonly step: number;
  readonly statements: readonly Statement[];
  /** Undefined while they load, and if they cannot be recorded. */
  readonly values: StepValues | undefined;
  /** Says why values are missing, or is empty. */
  readonly notice: string;
  /** The facts of the open answer. */
  readonly links: readonly Link[];
  readonly target: Target;
  /** Set if the request for the values has failed. */
  readonly retry: (() => void) | undefined;
  ask(question: DebugQuestion): void;
}

/** What the reader has chosen in a step. Each choice is a new object. */
export interface Target extends Pick<Link, "line" | "note"> {
  /** True for the step at which the run opens. */
  readonly isOpening: boolean;
}

/** A note as its line shows it. */
export interface LineNote {
  readonly note: Note;
  readonly step: number;
  /** The rounds or calls at the same place that no outer loop chooses, including this one. */
  readonly rounds: readonly Note[];
  /** All of them in the step. Default: `rounds`. */
  readonly allRounds?: readonly Note[];
  /** Set if it is not from the shown step or round: "step 2". */
  readonly origin?: string;
  readonly isInAnswer: boolean;
}

/** The code beside a run: the learner's editor, or a read-only copy of the program. */
export interface CodeDisplay {
  show(step: ShownStep | undefined): void;
  /** Brings the code or the run into view, where only one of them fits. */
  open(part: "code" | "result"): void;
}
