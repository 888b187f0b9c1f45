import type { Moment, Monitor, NodeId, Observation, Violation } from "../types.ts";
import { selectKinds } from "../world/observed_kinds.ts";
import { isDone } from "./answer_after_apply.ts";
import {
  formatSubmitted,
  recordCommand,
  type SubmittedCommands,
  submittedIds,
} from "./submitted_commands.ts";

/**
 * Linearizability of a replicated log, including durability: a command whose client got an answer
 * comes before every command submitted later, on every node and permanently (Herlihy and Wing,
 * TOPLAS 12(3), 1990; Ongaro's dissertation, section 6.3). The log is a total order of commands, so
 * it is enough to compare the order in which each node applies them: before a node applies a
 * command, it must have applied every command answered before that one was submitted.
 */
export function acknowledgedCommandsPersist(): Monitor {
  return new AcknowledgedCommandsPersist();
}

interface AnsweredCommand {
  readonly id: string;
  readonly node: NodeId;
  readonly step: number;
}

class AcknowledgedCommandsPersist implements Monitor {
  readonly observedKinds = selectKinds("start", "command", "reply", "apply");
  readonly submitted: SubmittedCommands = new Map();
  /** Commands that were answered, in the order of their first answers. */
  readonly answered: AnsweredCommand[] = [];
  /** By command: number of commands answered before a client first sent it. */
  readonly earlierAnswerCounts = new Map<string, number>();
  /** By node: commands applied since its last start. */
  readonly appliedIds = new Map<NodeId, Set<string>>();

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    const { kind } = observation;
    if (kind === "start") this.appliedIds.delete(node);
    else if (kind === "command") this.recordSubmission(observation.command);
    else if (kind === "reply") this.recordAnswer(node, step, observation);
    else if (kind === "apply") {
      return this.checkApply(node, step, submittedIds(this.submitted, observation.command));
    }
  }

  /** A node has applied a command that was sent after the answer to another one. */
  hasJudged(): boolean {
    return [...this.appliedIds.values()].some((ids) =>
      [...ids].some((id) => this.earlierAnswerCounts.get(id)! > 0)
    );
  }

  private recordSubmission(command: Parameters<typeof recordCommand>[1]): void {
    recordCommand(this.submitted, command);
    if (this.earlierAnswerCounts.has(command.id)) return;
    this.earlierAnswerCounts.set(command.id, this.answered.length);
  }

  private recordAnswer(
    node: NodeId,
    step: number,
    { id, result }: { id: string; result: unknown },
  ): void {
    if (!isDone(result) || this.answered.some((each) => each.id === id)) return;
    this.answered.push({ id, node, step });
  }

  private checkApply(node: NodeId, step: number, ids: readonly string[]): Violation | undefined {
    let applied = this.appliedIds.get(node);
    if (applied === undefined) this.appliedIds.set(node, applied = new Set());
    for (const id of ids) applied.add(id);
    // If several clients sent the same body, this may be the first client's command.
    const [id] = ids;
    const count = this.earlierAnswerCounts.get(id) ?? 0;
    const lost = this.answered.slice(0, count).find((each) => !applied.has(each.id));
    if (lost === undefined) return;
    const answeredCommand = formatSubmitted(this.submitted, lost.id);
    const laterCommand = formatSubmitted(this.submitted, id);
    return {
      message:
        `${lost.node} told a client at step ${lost.step} that command ${answeredCommand} is done. ` +
        `At step ${step}, ${node} applied the later command ${laterCommand} without having applied ` +
        `${answeredCommand}.`,
      steps: [lost.step, step],
      nodes: [lost.node, node],
    };
  }
}
