import { leaderCompleteness } from "@/engine/raft/leader_completeness.ts";
import { RAFT_ADAPTER } from "@/engine/raft/raft_adapter.ts";
import type { Append, RaftEntry } from "@/engine/raft/raft_message.ts";
import type { Data, Moment, Monitor, Observation, Violation } from "@/engine/types.ts";

/**
 * Returns a monitor for Leader Completeness that reports a leader without a committed entry as soon
 * as it is elected. `leaderCompleteness` only notices a different entry when the leader sends it.
 *
 * This assumes that a new leader's first AppendEntries follows the last entry of its log. The
 * course's own programs do that, but learners' programs may not.
 */
export function leaderCompletenessAtElection(): Monitor {
  return new ElectionCompletenessMonitor();
}

interface SentEntry extends RaftEntry {
  /** Term of the previous entry in the leader's log. */
  readonly previousTerm: number;
}

class ElectionCompletenessMonitor implements Monitor {
  readonly #completeness = leaderCompleteness(RAFT_ADAPTER);
  /** The last term in which each node has sent entries or heartbeats. */
  readonly #lastTermByNode = new Map<string, number>();
  /** All entries that leaders have sent, by index and term. */
  readonly #sentEntries = new Map<string, SentEntry>();

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const violation = observation.kind === "send"
      ? this.#observeSend(moment, observation)
      : undefined;
    return violation ?? this.#completeness.observe(moment, observation);
  }

  /**
   * Checks a new leader's log at its first AppendEntries. To do so, passes `leaderCompleteness` a
   * vote request with the log's current length, and then a message with the whole log. Otherwise,
   * that monitor would only know the length before the election, and none of the entries.
   */
  #observeSend(
    moment: Moment,
    send: Observation & { readonly kind: "send" },
  ): Violation | undefined {
    const append = RAFT_ADAPTER.read(send.message);
    if (append?.kind !== "append") return;
    this.#recordEntries(append);
    const { term, previousIndex, previousTerm, entries } = append;
    if (term <= (this.#lastTermByNode.get(moment.node) ?? 0)) return;
    this.#lastTermByNode.set(moment.node, term);
    const observeMessage = (message: Readonly<Record<string, unknown>>) =>
      this.#completeness.observe(moment, { ...send, message: { ...message, term } as Data });
    const lastLogIndex = previousIndex + entries.length;
    const log = this.#findLog(lastLogIndex, entries.at(-1)?.term ?? previousTerm);
    observeMessage({ type: "RequestVote", lastLogIndex });
    const prevLogIndex = lastLogIndex - log.length;
    return observeMessage({ type: "AppendEntries", prevLogIndex, prevLogTerm: 0, entries: log });
  }

  #recordEntries({ previousIndex, previousTerm, entries }: Append): void {
    entries.forEach((entry, offset) => {
      const previousEntryTerm = offset === 0 ? previousTerm : entries[offset - 1].term;
      const key = `${previousIndex + offset + 1} ${entry.term}`;
      this.#sentEntries.set(key, { ...entry, previousTerm: previousEntryTerm });
    });
  }

  /**
   * Returns the log that ends with this entry. By Log Matching, the index and term of an entry
   * determine all entries before it. If no leader has sent one of them, the result only contains
   * the entries after that one.
   */
  #findLog(index: number, term: number): readonly RaftEntry[] {
    const entry = this.#sentEntries.get(`${index} ${term}`);
    return entry === undefined ? [] : [...this.#findLog(index - 1, entry.previousTerm), entry];
  }
}
