/** The rules that nearly every service has: each command gets one answer, in time. */
import type { Data, Moment, Monitor, NodeId, Observation, Violation } from "../types.ts";
import type { OpenTask, TaskLog } from "./all_done.ts";

/** A command that waits for its answer. */
export interface OpenCommand {
  readonly id: string;
  readonly body: Data;
  readonly node: NodeId;
  readonly step: number;
}

/**
 * Lists the commands that wait for a `reply`, as tasks for `allDoneWithin`. A crash of its node ends a
 * command's wait.
 */
export class OpenCommands implements TaskLog {
  readonly open: Map<string, OpenCommand> = new Map();

  /** @param excusedNodes nodes that owe no answers, since they may be down for good. */
  constructor(readonly excusedNodes: readonly NodeId[] = []) {}

  observe({ node, step }: Moment, observation: Observation): void {
    if (observation.kind === "command" && !this.excusedNodes.includes(node)) {
      const { id, body } = observation.command;
      this.open.set(id, { id, body, node, step });
    } else if (observation.kind === "reply") this.open.delete(observation.id);
    else if (observation.kind === "crash") {
      for (const command of this.open.values()) {
        if (command.node === node) this.open.delete(command.id);
      }
    }
  }

  findOpenTask(): OpenTask | undefined {
    const [oldest] = this.open.values();
    if (oldest === undefined) return undefined;
    const { node, step } = oldest;
    return { step, node, nodes: [node], ...this.describe(oldest) };
  }

  /** Says what is missing. Override it to use the words of your task. */
  protected describe({ id, node, step }: OpenCommand): Omit<OpenTask, "step"> {
    return {
      words: `${node} never answered ${id} (step ${step})`,
      label: "command never answered",
      awaited: { what: `answer ${id}`, name: "reply", target: id },
    };
  }
}

/** Checks that no command is answered twice. A node that crashes may repeat its answers. */
export function answeredOnce(): Monitor {
  return new AnsweredOnce();
}

class AnsweredOnce implements Monitor {
  readonly answers = new Map<string, { readonly node: NodeId; readonly step: number }>();
  hasSeenAnswer = false;

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (observation.kind === "crash") {
      for (const [id, answer] of this.answers) if (answer.node === node) this.answers.delete(id);
    }
    if (observation.kind !== "reply") return;
    const { id } = observation;
    const first = this.answers.get(id);
    this.hasSeenAnswer = true;
    this.answers.set(id, { node, step });
    if (first === undefined) return;
    return {
      message: first.node === node
        ? `${node} answered ${id} twice: at step ${first.step} and at step ${step}.`
        : `${node} answered ${id} at step ${step}, after ${first.node} had at step ${first.step}.`,
      steps: [...new Set([first.step, step])],
      nodes: [...new Set([first.node, node])],
    };
  }

  hasJudged(): boolean {
    return this.hasSeenAnswer;
  }
}
