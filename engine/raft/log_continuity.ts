import type { Moment, Monitor, Observation, Violation } from "../types.ts";
import { selectKinds } from "../world/observed_kinds.ts";
import { type Append, placeOf, type RaftAdapter, readRaft } from "./raft_message.ts";
import { type UnansweredAppend, UnansweredAppends } from "./unanswered_appends.ts";

/**
 * Checks that a follower accepts entries only if they continue its log: it must hold the preceding
 * entry with the same term (Raft, section 5.3, the consistency check). Log Matching follows from
 * this step.
 *
 * A node can only hold entries that it received, or sent as a leader: answering "success" after any
 * other entry is wrong, for heartbeats too.
 */
export function logContinuity(adapter: RaftAdapter): Monitor {
  return new LogContinuity(adapter);
}

class LogContinuity implements Monitor {
  readonly observedKinds = selectKinds("crash", "send", "deliver");
  /** By node: log positions (index and term) that it may have. */
  readonly heldPositions = new Map<string, Set<number>>();
  readonly unanswered = new UnansweredAppends();
  /** Stays false in a search, where it would multiply the states. */
  hasSeenContinuation = false;

  constructor(readonly adapter: RaftAdapter) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { kind } = observation;
    if (kind === "crash") this.unanswered.forgetFollower(moment.node);
    if (kind !== "send" && kind !== "deliver") return;
    const message = readRaft(this.adapter, observation.message);
    if (kind === "deliver") {
      if (message?.kind !== "append") return;
      this.unanswered.receive(moment.node, message);
      // The node may crash after storing the entries, and before it replies.
      this.recordEntries(moment.node, message, false);
    } else if (message?.kind === "append") this.recordEntries(moment.node, message, true);
    else if (message?.kind === "append reply") {
      if (message.success) return this.checkAcceptance(moment, message.term);
      this.unanswered.removeRefused(moment.node, message.term);
    }
  }

  hasJudged(): boolean {
    return this.hasSeenContinuation;
  }

  private recordEntries(node: string, append: Append, withPrevious: boolean): void {
    let held = this.heldPositions.get(node);
    if (held === undefined) this.heldPositions.set(node, held = new Set());
    const { previousIndex, previousTerm, entries } = append;
    if (withPrevious) held.add(placeOf(previousIndex, previousTerm));
    for (let place = 0; place < entries.length; place++) {
      held.add(placeOf(previousIndex + 1 + place, entries[place].term));
    }
  }

  private checkAcceptance({ node, step }: Moment, term: number): Violation | undefined {
    const acceptedAppends = this.unanswered.removeAccepted(node, term);
    this.hasSeenContinuation ||= step > 0 &&
      acceptedAppends.some(({ previousIndex }) => previousIndex > 0);
    const held = this.heldPositions.get(node);
    const isHeld = ({ previousIndex, previousTerm }: UnansweredAppend) =>
      previousIndex === 0 || held?.has(placeOf(previousIndex, previousTerm));
    if (acceptedAppends.length === 0 || acceptedAppends.some(isHeld)) return;
    const { previousIndex, previousTerm } = acceptedAppends[0];
    return {
      message: `At step ${step}, ${node} accepted AppendEntries after entry ${previousIndex} of ` +
        `term ${previousTerm}, an entry that it never had. It could then apply other ` +
        "commands than its leader.",
      steps: [step],
      nodes: [node],
    };
  }
}
