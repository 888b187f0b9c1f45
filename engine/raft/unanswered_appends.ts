import type { NodeId } from "../types.ts";
import { type Append, mapOfTerm } from "./raft_message.ts";

/** An AppendEntries message that a follower has not answered yet. */
export interface UnansweredAppend {
  readonly previousIndex: number;
  readonly previousTerm: number;
  /** Index of the last entry in the message, or the previous index if it is a heartbeat. */
  readonly endIndex: number;
}

/**
 * AppendEntries that each node has received and not yet answered. A follower may answer at once,
 * later, in another order, or several messages with one reply, and the reply does not say which
 * message it belongs to.
 */
export class UnansweredAppends {
  /** By term and follower: the messages that the follower has not answered. */
  readonly waiting = new Map<number, Map<NodeId, UnansweredAppend[]>>();

  receive(follower: NodeId, { term, previousIndex, previousTerm, entries }: Append): void {
    const waiting = mapOfTerm(this.waiting, term);
    const append = { previousIndex, previousTerm, endIndex: previousIndex + entries.length };
    const appends = waiting.get(follower);
    if (appends === undefined) waiting.set(follower, [append]);
    else appends.push(append);
  }

  /** Returns all messages that a follower's "success" in a term may refer to, and removes them. */
  removeAccepted(follower: NodeId, term: number): readonly UnansweredAppend[] {
    const waiting = this.waiting.get(term);
    const appends = waiting?.get(follower) ?? [];
    waiting?.delete(follower);
    return appends;
  }

  /**
   * Removes the message that a refusal answers, which has the same term or an earlier one. If it
   * may be any of several, removes the shortest one of the oldest term, so that all messages that
   * may still be accepted remain.
   */
  removeRefused(follower: NodeId, term: number): void {
    const terms = [...this.waiting.keys()].filter((each) =>
      each <= term && this.waiting.get(each)!.has(follower)
    );
    if (terms.length === 0) return;
    const waiting = this.waiting.get(Math.min(...terms))!;
    const appends = waiting.get(follower)!;
    if (appends.length === 1) {
      waiting.delete(follower);
      return;
    }
    const shortest = appends.reduce((one, other) => other.endIndex < one.endIndex ? other : one);
    appends.splice(appends.indexOf(shortest), 1);
  }

  /** Forgets the messages to a node that has crashed, since it no longer answers them. */
  forgetFollower(follower: NodeId): void {
    for (const waiting of this.waiting.values()) waiting.delete(follower);
  }
}
