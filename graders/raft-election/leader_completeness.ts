// hidden: truthlab-hidden-7f3a
import {
  type Moment,
  type Monitor,
  type NodeId,
  type Observation,
  selectKinds,
  type Violation,
} from "@/engine/mod.ts";
import { joinNames, majorityOf, RAFT_PROPERTIES } from "@/engine/raft/mod.ts";
import {
  type ElectionProperty,
  type ElectionScenario,
  readMessage,
} from "@/exercises/raft-election/cluster.ts";
import { describeLog, findLogEnd } from "@/exercises/raft-election/compare_logs.ts";

/**
 * Leader Completeness for the initial logs: an entry of the latest term is committed if a majority
 * has it, together with all entries before it.
 */
export const LEADER_COMPLETENESS: ElectionProperty = {
  name: RAFT_PROPERTIES.leaderCompleteness.name,
  promise: RAFT_PROPERTIES.leaderCompleteness.promise,
  watch: (scenario) => new LeaderCompletenessMonitor(scenario),
};

class LeaderCompletenessMonitor implements Monitor {
  readonly observedKinds = selectKinds("send");
  /**
   * True after a message that has new entries, or refers to one. The program then implements more
   * than this exercise asks for, and its logs are unknown.
   */
  hasSeenEntries = false;
  readonly logOf: (node: NodeId) => readonly number[];
  readonly committedEntry: () => CommittedEntry | undefined;
  hasSeenLeader = false;

  constructor({ logs }: ElectionScenario) {
    const committedEntry = findCommittedEntry(logs);
    this.logOf = (node) => logs.get(node)!;
    this.committedEntry = () => committedEntry;
  }

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    const committedEntry = this.committedEntry();
    if (committedEntry === undefined) return;
    if (observation.kind !== "send") return;
    const message = readMessage(observation.message);
    if (message?.kind !== "append") return;
    const log = this.logOf(node);
    if (message.entries.length > 0 || message.previousIndex > log.length) {
      this.hasSeenEntries = true;
    }
    if (this.hasSeenEntries) return;
    this.hasSeenLeader = true;
    const { index, term, holders } = committedEntry;
    if (log[index - 1] === term) return;
    return {
      message:
        `A majority, ${
          joinNames(holders)
        }, had entry ${index} of term ${term} in their logs from ` +
        `the start, so every leader must have it, too. But at step ${step}, ${node} led term ` +
        `${message.term}, and its log ${
          describeLog(findLogEnd(log))
        }. Nodes with that entry must not ` +
        `vote for ${node}.`,
      steps: [step],
      nodes: [...holders, node],
    };
  }

  hasJudged(): boolean {
    return this.hasSeenLeader;
  }
}

interface CommittedEntry {
  readonly index: number;
  readonly term: number;
  readonly holders: readonly NodeId[];
}

function findCommittedEntry(logs: ElectionScenario["logs"]): CommittedEntry | undefined {
  const term = Math.max(0, ...[...logs.values()].flat());
  const longest = Math.max(0, ...[...logs.values()].map((log) => log.length));
  for (let index = longest; index > 0; index--) {
    const holders = [...logs].filter(([, log]) => log[index - 1] === term).map(([node]) => node);
    if (holders.length >= majorityOf(logs.size)) return { index, term, holders };
  }
}
