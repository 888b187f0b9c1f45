/** How a scene draws log entries and messages. */

export interface LogEntry {
  /** Abbreviated command. */
  readonly text: string;
  /** Gives the cell its color. Only the entries of a Raft log have one. */
  readonly term?: number;
  /** A small number after the text, in place of a term. */
  readonly subscript?: number;
  readonly isCommitted: boolean;
  /** True if the node knew before a crash that the entry is committed. It then looks committed. */
  readonly wasCommitted?: boolean;
  /** True to show the entry in red, since it is the result of a fault or mistake. */
  readonly isWrong?: boolean;
}

/** Color of something in a scene, named after its meaning. */
export type Tone = "ink" | "muted" | "accent" | "warn" | "good" | "bad";

/** Appearance of a message. */
export interface MessageLook {
  /**
   * Label beside the message, left out where it would cover something. Without a name, the message
   * is a smaller dot.
   */
  readonly name?: string;
  readonly tone: Tone;
  /** True if the reader can drop the message by clicking it. */
  readonly canLose?: boolean;
}
