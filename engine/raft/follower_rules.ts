/** A rule for a follower's answers. Each wrong answer breaks exactly one. */
export type FollowerRule =
  /** It accepts entries exactly if its log has the entry before them. */
  | "consistency"
  /** It keeps the entries that agree with the leader's log. */
  | "kept entries"
  /** It replaces an entry that conflicts, and deletes those after it. */
  | "conflicts"
  /** It refuses the leader of an older term, and changes nothing for it. */
  | "old leaders"
  /** A crash neither removes entries nor brings them back. */
  | "crashes";

/** An AppendEntries that a follower has received. */
export interface ReceivedAppend {
  readonly step: number;
  readonly previousIndex: number;
  /** Index of the last entry that it contains or checks. */
  readonly lastIndex: number;
  /** True if the follower had already sent a later term. */
  readonly isFromOldLeader: boolean;
  /** False if the follower had to refuse it. Undefined if it had the choice. */
  readonly expected: boolean | undefined;
}

/** The entries that a follower had to delete, and the step. */
export interface DeletedEntries {
  readonly from: number;
  readonly to: number;
  readonly step: number;
}

/**
 * Finds the rule that a follower has broken with its first wrong answer. It blames the latest cause,
 * so a script should test the simpler rules first.
 *
 * Only the rule "crashes" can be told from the others in a search, which has no step numbers.
 */
export class FollowerRules {
  hasCrashed = false;
  /** The highest index at which the follower may ever have had an entry. */
  lastIndexMax = 0;
  /** Empty in a search. */
  readonly appends: ReceivedAppend[] = [];

  /** @param logLength the length of the follower's log before the message. */
  record(append: ReceivedAppend, logLength: number): void {
    this.lastIndexMax = Math.max(this.lastIndexMax, logLength);
    if (append.step > 0) this.appends.push(append);
  }

  /** Returns the last message after `storedStep` that a follower had to accept without entry `index`. */
  findShorterAppend(index: number, storedStep: number): ReceivedAppend | undefined {
    return this.appends.findLast(({ step, lastIndex, expected }) =>
      step > storedStep && lastIndex < index && expected === true
    );
  }

  /** Returns the rule that forbids accepting a message. */
  blameAcceptance(append: ReceivedAppend, deleted: DeletedEntries): FollowerRule {
    const { previousIndex: index, isFromOldLeader } = append;
    if (isFromOldLeader) return "old leaders";
    if (index > this.lastIndexMax) return "consistency";
    if (this.hasCrashed) return "crashes";
    return index >= deleted.from && index <= deleted.to ? "conflicts" : "consistency";
  }

  /**
   * Returns the rule that forbids refusing a message.
   *
   * @param storedStep the step at which the follower accepted the entry before the message's.
   */
  blameRefusal(
    { previousIndex: index, step }: ReceivedAppend,
    storedStep: number | undefined,
    deleted: DeletedEntries,
  ): FollowerRule {
    if (storedStep === undefined) return "consistency";
    if (this.hasCrashed) return "crashes";
    const between = this.appends.filter((append) => append.step > storedStep && append.step < step);
    if (between.some(({ isFromOldLeader }) => isFromOldLeader)) return "old leaders";
    if (between.some(({ previousIndex }) => previousIndex < index)) return "kept entries";
    if (deleted.step === storedStep) return "conflicts";
    return between.some(({ expected }) => expected === false) ? "kept entries" : "consistency";
  }
}
