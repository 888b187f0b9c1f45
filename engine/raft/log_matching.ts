import type { Moment, Monitor, Observation, Violation } from "../types.ts";
import { formatCommand, observedText } from "../monitors/canonical_text.ts";
import { selectKinds } from "../world/observed_kinds.ts";
import { type Append, placeOf, type RaftAdapter, readRaft } from "./raft_message.ts";
import { type At, describeInTime } from "./describe_in_time.ts";

/**
 * Log Matching: if two logs contain an entry with the same index and term, then the logs are
 * identical in all entries up through that index (Raft, figure 3 and section 5.3).
 *
 * Compares all AppendEntries of a run. Entries with the same index and term must have the same
 * command, and the same term in the entry before them; by induction, the logs up to there are then
 * identical. Terms in a log never decrease, which is checked, too.
 */
export function logMatching(adapter: RaftAdapter): Monitor {
  return new LogMatching(adapter);
}

interface SentEntry {
  readonly command: string;
  readonly previousTerm: number;
  readonly node: string;
  readonly step: number;
}

class LogMatching implements Monitor {
  readonly observedKinds = selectKinds("send");
  /** By index and term: see `placeOf`. */
  readonly entries = new Map<number, SentEntry>();

  constructor(readonly adapter: RaftAdapter) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    if (observation.kind !== "send") return;
    const message = readRaft(this.adapter, observation.message);
    if (message?.kind === "append" && message.entries.length > 0) {
      return this.checkEntries(moment, message);
    }
  }

  hasJudged(): boolean {
    return this.entries.size > 0;
  }

  private checkEntries({ node, step }: Moment, append: Append): Violation | undefined {
    // Index 0 is a sentinel and may carry any term.
    let previousTerm = append.previousIndex > 0 ? append.previousTerm : 0;
    let index = append.previousIndex;
    for (const { term, command } of append.entries) {
      index++;
      if (term < previousTerm) {
        return {
          ...describeInTime((at) =>
            `In ${node}'s log${at(step)}, entry ${index} of term ${term} follows an ` +
            `entry of term ${previousTerm}. Terms in a log never decrease.`
          ),
          steps: [step],
          nodes: [node],
        };
      }
      const position = placeOf(index, term);
      const text = observedText(command);
      const earlierEntry = this.entries.get(position);
      if (earlierEntry === undefined) {
        this.entries.set(position, { command: text, previousTerm, node, step });
      } else if (earlierEntry.command !== text || earlierEntry.previousTerm !== previousTerm) {
        const describeDifference = (at: At) =>
          earlierEntry.command === text
            ? `the entry before it has term ${earlierEntry.previousTerm} in ${earlierEntry.node}'s log` +
              `${at(earlierEntry.step)} and term ${previousTerm} in ${node}'s log${at(step)}`
            : `it is ${formatCommand(earlierEntry.command)} in ${earlierEntry.node}'s log` +
              `${at(earlierEntry.step)} and ${formatCommand(text)} in ${node}'s log${at(step)}`;
        return {
          ...describeInTime((at) =>
            `Entry ${index} of term ${term} has two versions: ${describeDifference(at)}.`
          ),
          steps: [earlierEntry.step, step],
          nodes: [earlierEntry.node, node],
        };
      }
      previousTerm = term;
    }
  }
}
