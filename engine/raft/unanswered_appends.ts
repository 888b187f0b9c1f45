import type { NodeId } from "../types.ts";
import { type Append, mapOfTerm } from "./raft_message.ts";

/** An AppendEntries message that a follower has not answered yet. */
export interface UnansweredAppend {
  readonly previousIndex: number;
  readonly previousTerm: number;
  /** Index of the last entry in the message, or the previous index if it is a heartbeat. */
  readonly endIndex: number;
}

/** The messages of one term that a follower's next reply may refer to. */
interface Backlog {
  readonly appends: UnansweredAppend[];
  /** Number of messages that have no reply yet. */
  openCount: number;
}

/**
 * AppendEntries that each node has received and not yet answered. A follower may answer at once,
 * later, in another order, or several messages with one reply, and the reply does not say which
 * message it belongs to. So all of them stay until there have been as many replies as messages.
 */
export class UnansweredAppends {
  /** By term and follower. */
  readonly waiting = new Map<number, Map<NodeId, Backlog>>();

  receive(follower: NodeId, { term, previousIndex, previousTerm, entries }: Append): void {
    const waiting = mapOfTerm(this.waiting, term);
    const append = { previousIndex, previousTerm, endIndex: previousIndex + entries.length };
    const backlog = waiting.get(follower);
    if (backlog === undefined) {
      return void waiting.set(follower, { appends: [append], openCount: 1 });
    }
    backlog.openCount++;
    // The backlog of a follower that skips replies never ends, so it must not grow with heartbeats.
    if (!backlog.appends.some((known) => isSameAppend(known, append))) backlog.appends.push(append);
  }

  /** Records a follower's "success" in a term, and returns all messages that it may refer to. */
  removeAccepted(follower: NodeId, term: number): readonly UnansweredAppend[] {
    const waiting = this.waiting.get(term);
    const backlog = waiting?.get(follower);
    if (backlog !== undefined && --backlog.openCount === 0) waiting!.delete(follower);
    return backlog?.appends ?? [];
  }

  /** Records a refusal, which answers a message of the same term or an earlier one: the oldest. */
  removeRefused(follower: NodeId, term: number): void {
    const terms = [...this.waiting.keys()].filter((each) =>
      each <= term && this.waiting.get(each)!.has(follower)
    );
    if (terms.length > 0) this.removeAccepted(follower, Math.min(...terms));
  }

  /** Forgets the messages to a node that has crashed, since it no longer answers them. */
  forgetFollower(follower: NodeId): void {
    for (const waiting of this.waiting.values()) waiting.delete(follower);
  }
}

function isSameAppend(one: UnansweredAppend, other: UnansweredAppend): boolean {
  return one.endIndex === other.endIndex && one.previousIndex === other.previousIndex &&
    one.previousTerm === other.previousTerm;
}
