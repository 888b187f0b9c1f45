import type { Moment, Monitor, Observation, Violation } from "../types.ts";
import { selectKinds } from "../world/observed_kinds.ts";
import { type RaftAdapter, readRaft } from "./raft_message.ts";
import { describeInTime } from "./describe_in_time.ts";

/**
 * Election Safety: at most one leader can be elected in a given term (Raft, figure 3 and section
 * 5.2). A node counts as leader once it sends AppendEntries.
 */
export function electionSafety(adapter: RaftAdapter): Monitor {
  return new ElectionSafety(adapter);
}

class ElectionSafety implements Monitor {
  readonly observedKinds = selectKinds("send");
  readonly leaders = new Map<number, { node: string; step: number }>();

  constructor(readonly adapter: RaftAdapter) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    if (observation.kind !== "send") return;
    const message = readRaft(this.adapter, observation.message);
    if (message?.kind !== "append") return;
    const { node, step } = moment;
    const first = this.leaders.get(message.term);
    if (first === undefined) this.leaders.set(message.term, { node, step });
    else if (first.node !== node) {
      return {
        ...describeInTime((at) =>
          `Two nodes sent AppendEntries for term ${message.term}, as only its leader does: ` +
          `${first.node}${at(first.step)}, ${node}${at(step)}.`
        ),
        steps: [first.step, step],
        nodes: [first.node, node],
      };
    }
  }

  hasJudged(): boolean {
    return this.leaders.size > 0;
  }
}
