/** What pages and the terminal ask the debugger, and what they get back. All of it is JSON data. */
import type { CounterexampleRef } from "@/engine/counterexamples/find_plan.ts";
import type { NodeId } from "@/engine/types.ts";
import type { Sentence } from "@/explanations/sentence.ts";

/** Each request replays its run, so none depends on an earlier one. */
export interface DebugRequest {
  readonly claim: CounterexampleRef;
  /** Number of steps that the reader's trace has. Answers name no later step. */
  readonly stepCount: number;
  readonly question: DebugQuestion;
}

export type DebugQuestion =
  /** The values of a step, and of as many steps around it as fit. Step 0 starts the nodes. */
  | { readonly kind: "values"; readonly step: number }
  /** Why did the event that the check waited for not happen? */
  | { readonly kind: "stall" }
  /** Why did this statement not run in this step, or in any step from it to `lastStep`? */
  | {
    readonly kind: "not run";
    readonly site: number;
    readonly nodes: readonly NodeId[];
    readonly step: number;
    readonly lastStep?: number;
    /** The command, node or index that the question is about. */
    readonly subject?: string;
  }
  /** Why this value? */
  | { readonly kind: "value"; readonly step: number; readonly id: number }
  | FieldQuestion;

/** Which line changed this part of a node's state last in this step? */
export interface FieldQuestion {
  readonly kind: "field";
  readonly node: NodeId;
  readonly step: number;
  /** The keys into the program's fields, as a trace spells them: `["log", "2"]`. */
  readonly path: readonly string[];
  /**
   * "disk": the path starts with a key. "timer": it is a timer's name. "message": it is a field of the
   * message that arrives, and the question is about the sender's line. Default: "field".
   */
  readonly place?: "field" | "disk" | "timer" | "message";
}

export interface DebugReply {
  /** The statements inside the program's functions, outer ones first. */
  readonly statements: readonly Statement[];
  /** The steps whose values this reply has. With an answer, those of its links as far as they fit. */
  readonly steps: readonly StepValues[];
  /** Absent for "values", and if the run has no such stall, statement, value or change. */
  readonly answer?: Answer;
  /** Says that the run is too large to record in full, or why it cannot be recorded at all. */
  readonly notice?: string;
}

/** A statement with all that is inside it. Lines start at 1, and columns at 0. */
export interface Statement {
  readonly site: number;
  readonly line: number;
  readonly column: number;
  readonly endLine: number;
  readonly endColumn: number;
}

/** What the program did in one step. Step 0 has one of these for each node. */
export interface StepValues {
  readonly step: number;
  /** Empty if the step happens at no node that runs the program. */
  readonly node: NodeId;
  /** The sites of the statements that ran. */
  readonly ran: readonly number[];
  /** In the order of execution. */
  readonly notes: readonly Note[];
  /** Number of notes that are left out, from the middle rounds of long loops. */
  readonly omittedCount?: number;
}

/** The values of one test, assignment or call: `3 === 2.5 → false`. */
export interface Note {
  readonly kind: "test" | "assignment" | "call" | "parameters" | "result";
  /** Unique among the notes of its step. A link's note has the id of its counterpart there, if any. */
  readonly id: number;
  /** Notes with the same site are rounds of a loop, or repeated calls. A line can have several sites. */
  readonly site: number;
  readonly line: number;
  /** Ids of the calls and rounds around it, the outermost first. Empty in a link. */
  readonly within: readonly number[];
  readonly parts: readonly (string | ShownValue)[];
  /** Such as "a crash prevented this", or "called by the check". */
  readonly remark?: string;
  /**
   * In the first step of a reply: 0 for the call that broke the rule or the focus of the answer, and
   * higher for the notes that led to it. Absent for the others.
   */
  readonly distance?: number;
  /** True for the last note of a step that puts a part of its message into a field. */
  readonly storesMessage?: true;
  /** True for a test that only tells the kinds of input apart, such as a `switch` on a message's type. */
  readonly isDispatch?: true;
}

export interface ShownValue {
  /** The expression that had this value, possibly shortened. */
  readonly code: string;
  readonly brief: string;
  /** Set if `brief` leaves something out. */
  readonly full?: string;
  /** With the step of its note, it identifies the value in a question. */
  readonly id: number;
}

export interface Answer {
  /** The question in words: "Why did n2 not send AppendEntries after step 5?" */
  readonly title: Sentence;
  readonly links: readonly Link[];
  /** Index of the link whose step and line a viewer shows first. */
  readonly focus: number;
  /** Further questions, besides those about the values in the links' notes. */
  readonly followUps: readonly { readonly text: Sentence; readonly question: DebugQuestion }[];
}

/** A recorded fact. With a `line`, the sentence continues "Line 32". A link with a note has a step. */
export interface Link {
  readonly line?: number;
  readonly node?: NodeId;
  readonly step?: number;
  readonly sentence: Sentence;
  readonly note?: Note;
  /** True if a reader who did not ask the question sees it only on request. */
  readonly isDetail?: true;
}
