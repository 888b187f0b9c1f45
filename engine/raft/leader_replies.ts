import type { Moment, Monitor, NodeId, Observation, Violation } from "../types.ts";
import { CalmPeriod } from "../world/calm_period.ts";
import { isDone } from "./answer_after_apply.ts";
import { judgeEachCalm } from "./judge_each_calm.ts";
import { recordCommand, type SubmittedCommands, submittedIds } from "./submitted_commands.ts";
import { RAFT_CALLS } from "./awaited_calls.ts";
import { type RaftAdapter, readRaft } from "./raft_message.ts";

/**
 * Checks that a leader replies to each client once it has applied the client's command (Raft,
 * section 8). Considers only commands that clients sent to the leader itself in its current term, and
 * that it has not refused, and only if it still leads `withinMs` after it applied them.
 */
export function leaderReplies(adapter: RaftAdapter, withinMs: number): Monitor {
  return judgeEachCalm(new LeaderReplies(adapter, withinMs));
}

class LeaderReplies implements Monitor {
  readonly submitted: SubmittedCommands = new Map();
  /** The ids of the commands that clients sent to each node. */
  readonly receivedIds = new Map<NodeId, Set<string>>();
  leader: NodeId = "";
  term = 0;
  /** By command id: when the leader applied a command that it had received. */
  readonly appliedAt = new Map<string, Pick<Moment, "step" | "timeMs">>();
  readonly repliedIds = new Set<string>();
  calm = CalmPeriod.NONE;

  constructor(readonly adapter: RaftAdapter, readonly withinMs: number) {}

  observe(moment: Moment, observation: Observation): undefined {
    const { node, step, timeMs } = moment;
    this.calm = moment.calm;
    if (observation.kind === "command") {
      recordCommand(this.submitted, observation.command);
      const received = this.receivedIds.get(node) ?? new Set();
      this.receivedIds.set(node, received.add(observation.command.id));
    } else if (observation.kind === "apply" && node === this.leader) {
      const [id, ...others] = submittedIds(this.submitted, observation.command);
      const isOwn = others.length === 0 && this.receivedIds.get(node)?.has(id);
      if (isOwn) this.appliedAt.set(id, { step, timeMs });
    } else if (observation.kind === "reply") {
      if (!isDone(observation.result)) this.receivedIds.get(node)?.delete(observation.id);
      else if (node === this.leader) this.repliedIds.add(observation.id);
    } else if (observation.kind === "crash") {
      if (node === this.leader) this.forgetCommands();
    } else if (observation.kind === "send") {
      const message = readRaft(this.adapter, observation.message);
      if (message?.kind === "append" && message.term > this.term) {
        this.term = message.term;
        this.leader = node;
        this.forgetCommands();
      }
    }
  }

  finish(): Violation | undefined {
    for (const [id, { step, timeMs }] of this.appliedAt) {
      if (this.repliedIds.has(id) || this.calm.countMs(timeMs) < this.withinMs) continue;
      return {
        message: `${this.leader}, the leader of term ${this.term}, applied command ${id} at step ` +
          `${step}, but never told its client that the command is done.`,
        steps: [step],
        nodes: [this.leader!],
        label: "client never answered",
        idleNodes: [this.leader],
        stuckSteps: [step],
        awaited: { ...RAFT_CALLS.confirmation, target: id, nodes: [this.leader], sinceStep: step },
      };
    }
  }

  hasJudged(): boolean {
    return [...this.appliedAt.values()].some(({ timeMs }) =>
      this.calm.countMs(timeMs) >= this.withinMs
    );
  }

  private forgetCommands(): void {
    this.receivedIds.clear();
    this.appliedAt.clear();
  }
}
