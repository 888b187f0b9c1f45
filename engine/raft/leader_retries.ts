import { joinNames } from "../counterexamples/name_node.ts";
import type { Moment, Monitor, NodeId, Observation, Violation } from "../types.ts";
import { CalmPeriod } from "../world/calm_period.ts";
import { judgeEachCalm } from "./judge_each_calm.ts";
import {
  formatSubmitted,
  recordCommand,
  type SubmittedCommands,
  submittedIds,
} from "./submitted_commands.ts";
import { formatMs } from "../monitors/format_ms.ts";
import { RAFT_CALLS } from "./awaited_calls.ts";
import { withBrokenLink } from "./broken_link.ts";
import { type Append, type RaftAdapter, readRaft } from "./raft_message.ts";

/**
 * Checks that a leader keeps sending its entries until every follower has stored them (Raft,
 * section 5.3). So an entry that it appended in its own term is applied on every node, if it stays
 * leader for `withinMs` after all faults have ended. Later entries do not extend that time.
 */
export function leaderRetries(
  adapter: RaftAdapter,
  nodes: readonly NodeId[],
  withinMs: number,
): Monitor {
  return judgeEachCalm(new LeaderRetries(adapter, nodes, withinMs));
}

interface AppendedEntry {
  readonly index: number;
  readonly step: number;
  readonly timeMs: number;
}

class LeaderRetries implements Monitor {
  readonly submitted: SubmittedCommands = new Map();
  /** By node and command id: when the node first applied the command. */
  readonly appliedMs = new Map<NodeId, Map<string, number>>();
  leader: NodeId = "";
  term = 0;
  /** By command id: client commands that the leader has appended in its term. */
  readonly appendedEntries = new Map<string, AppendedEntry>();
  calm = CalmPeriod.NONE;

  constructor(
    readonly adapter: RaftAdapter,
    readonly nodes: readonly NodeId[],
    readonly withinMs: number,
  ) {}

  observe(moment: Moment, observation: Observation): undefined {
    const { node, timeMs } = moment;
    this.calm = moment.calm;
    if (observation.kind === "command") recordCommand(this.submitted, observation.command);
    else if (observation.kind === "apply") {
      const applied = this.appliedMs.get(node) ?? new Map<string, number>();
      this.appliedMs.set(node, applied);
      for (const id of submittedIds(this.submitted, observation.command)) {
        if (!applied.has(id)) applied.set(id, timeMs);
      }
    } else if (observation.kind === "send") {
      const message = readRaft(this.adapter, observation.message);
      if (message?.kind === "append") this.recordAppend(moment, message);
    }
  }

  finish(): Violation | undefined {
    const { calm: { startStep: healedStep, startMs, endMs }, withinMs, leader, term } = this;
    for (const [id, { index, step, timeMs }] of this.appendedEntries) {
      const deadlineMs = Math.max(startMs, timeMs) + withinMs;
      if (deadlineMs > endMs) return;
      const lackingNodes = this.nodes.filter((node) =>
        (this.appliedMs.get(node)?.get(id) ?? Infinity) > deadlineMs
      );
      if (lackingNodes.length === 0) continue;
      const idleNode = lackingNodes.includes(leader) ? leader : lackingNodes[0];
      const waitText = `There were no faults after step ${healedStep}, and the test waited ` +
        `${formatMs(withinMs)} for ${joinNames(lackingNodes)} to apply the command ` +
        `${formatSubmitted(this.submitted, id)}.`;
      return withBrokenLink({
        message:
          `${leader}, the leader of term ${term}, first sent entry ${index} at step ${step}. ` +
          `There were no faults after step ${healedStep}, but ${formatMs(withinMs)} later ` +
          `${joinNames(lackingNodes)} had not applied it.`,
        steps: [step, healedStep],
        nodes: [leader!, ...lackingNodes],
        label: "entry not applied everywhere",
        idleNodes: lackingNodes,
        awaited: { ...RAFT_CALLS.apply(index), nodes: [idleNode], sinceStep: step },
      }, waitText);
    }
  }

  hasJudged(): boolean {
    return [...this.appendedEntries.values()].some(({ timeMs }) =>
      this.calm.countMs(timeMs) >= this.withinMs
    );
  }

  private recordAppend({ node, step, timeMs }: Moment, append: Append): void {
    const { term, previousIndex, entries } = append;
    if (term < this.term) return;
    if (term > this.term) {
      this.term = term;
      this.leader = node;
      this.appendedEntries.clear();
    }
    entries.forEach((entry, place) => {
      if (entry.term !== term) return;
      const [id, ...others] = submittedIds(this.submitted, entry.command);
      if (id === undefined || others.length > 0 || this.appendedEntries.has(id)) return;
      this.appendedEntries.set(id, { index: previousIndex + place + 1, step, timeMs });
    });
  }
}
