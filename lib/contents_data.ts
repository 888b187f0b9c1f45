import type { LearnerStop, StopId } from "./path.ts";
import type { TrackOutline } from "./track_outline.ts";

export interface ContentsData {
  /** All stops, in the order of the path. */
  readonly entries: readonly Entry[];
  /** The tracks after the core. */
  readonly tracks: readonly TrackOutline[];
  /** The exercises of the learner's classes, the most urgent first. */
  readonly assignedIds: readonly StopId[];
  /** True to list only exercises. */
  readonly isNarrowed: boolean;
}

/** A stop in the table of contents. */
export interface Entry extends LearnerStop {
  /** Target of a released link, such as `/exercises#judge-it`. */
  readonly anchor?: string;
  /** How far the learner has got, such as "Passed, 2 attempts". */
  readonly result?: string;
  readonly classNotes?: readonly ClassNote[];
  readonly questionKeys?: readonly string[];
  readonly stageTitles?: readonly string[];
  /** True if the learner has passed every stage with Run, in any language. */
  readonly hasPassedStages?: boolean;
}

/** A due time, or news about an exercise. */
export interface ClassNote {
  readonly text: string;
  readonly tone: "quiet" | "strong" | "warning";
  readonly isNew: boolean;
}
