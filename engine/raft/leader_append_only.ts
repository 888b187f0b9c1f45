import type { Moment, Monitor, Observation, Violation } from "../types.ts";
import { formatCommand, observedText } from "../monitors/canonical_text.ts";
import { selectKinds } from "../world/observed_kinds.ts";
import { LastCrashes } from "./last_crashes.ts";
import { type Append, mapOfTerm, type RaftAdapter, readRaft } from "./raft_message.ts";
import { type At, describeInTime } from "./describe_in_time.ts";

/**
 * Leader Append-Only: a leader never overwrites or deletes entries in its log; it only appends new
 * ones (Raft, figure 3 and section 5.3). Compares all AppendEntries that one leader sends in one
 * term.
 */
export function leaderAppendOnly(adapter: RaftAdapter): Monitor {
  return new LeaderAppendOnly(adapter);
}

interface KnownEntry {
  readonly term: number;
  /** Undefined while the leader has only sent the entry's term, as `prevLogTerm`. */
  readonly command: string | undefined;
  readonly step: number;
}

class LeaderAppendOnly implements Monitor {
  readonly observedKinds = selectKinds("crash", "write", "send");
  /** By term and leader: what its log holds at each index. */
  readonly logs = new Map<number, Map<string, Map<number, KnownEntry>>>();

  readonly crashes = new LastCrashes();

  constructor(readonly adapter: RaftAdapter) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    this.crashes.observe(moment, observation);
    if (observation.kind !== "send") return;
    const message = readRaft(this.adapter, observation.message);
    if (message?.kind === "append") return this.checkAppend(moment, message);
  }

  hasJudged(): boolean {
    return [...this.logs.values()].some((logs) => [...logs.values()].some(({ size }) => size > 0));
  }

  private checkAppend(moment: Moment, append: Append): Violation | undefined {
    const logs = mapOfTerm(this.logs, append.term);
    let log = logs.get(moment.node);
    if (log === undefined) logs.set(moment.node, log = new Map());
    const { previousIndex, previousTerm, entries } = append;
    if (previousIndex > 0) {
      const entry = { term: previousTerm, command: undefined, step: moment.step };
      const violation = this.checkEntry({ moment, append, log, index: previousIndex, entry });
      if (violation !== undefined) return violation;
    }
    for (let place = 0; place < entries.length; place++) {
      const { term, command } = entries[place];
      const entry = { term, command: observedText(command), step: moment.step };
      const index = previousIndex + 1 + place;
      const violation = this.checkEntry({ moment, append, log, index, entry });
      if (violation !== undefined) return violation;
    }
  }

  private checkEntry(
    { moment, append, log, index, entry }: {
      moment: Moment;
      append: Append;
      log: Map<number, KnownEntry>;
      index: number;
      entry: KnownEntry;
    },
  ): Violation | undefined {
    const earlier = log.get(index);
    if (earlier === undefined) {
      log.set(index, entry);
      return;
    }
    const isSame = earlier.term === entry.term &&
      (earlier.command === undefined || entry.command === undefined ||
        earlier.command === entry.command);
    if (!isSame) {
      const describeCrash = (at: At) => {
        const crash = this.crashes.describeCrashSince(moment.node, earlier.step, at);
        return crash === undefined ? "" : ` In between, it ${crash}.`;
      };
      return {
        ...describeInTime((at) =>
          `${moment.node} changed entry ${index} of its own log while it led term ` +
          `${append.term}: it was ${describeEntry(earlier)}${at(earlier.step)} and ` +
          `${describeEntry(entry)}${at(moment.step)}.` +
          describeCrash(at)
        ),
        steps: [earlier.step, moment.step],
        nodes: [moment.node],
        otherSteps: this.crashes.listLastStep(moment.node),
      };
    }
    if (earlier.command === undefined && entry.command !== undefined) log.set(index, entry);
  }
}

function describeEntry({ term, command }: KnownEntry): string {
  // Only an empty place in a log has term 0.
  if (command === undefined && term === 0) return "missing (prevLogTerm 0)";
  return command === undefined
    ? `an entry of term ${term} (prevLogTerm)`
    : `${formatCommand(command)} of term ${term}`;
}
