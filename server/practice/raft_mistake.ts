/**
 * A Raft with a mistake, for the task of the day. Contains the answer, so browsers never get it.
 */
export interface RaftMistake {
  /** Exercise and mutant, such as `raft-persistence/forgets_term`. */
  readonly id: string;
  /**
   * Day on which the task was added: `2026-12-22`. Default: it has been there from the beginning.
   */
  readonly since?: string;
  readonly servers: number;
  /** A run in the lab that breaks a property, in the format of the lab's links. */
  readonly run: string;
  /** Explanation of the mistake, for learners who have broken the program. */
  readonly mistake: string;
  /** JavaScript that defines the class `RaftNode`. */
  readonly code: string;
}
