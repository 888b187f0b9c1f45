/** The monitors that look only at what clients ask and are told. */
import type {
  Data,
  Moment,
  Monitor,
  NodeId,
  Observation,
  OpenTask,
  TaskLog,
  Violation,
} from "@/engine/mod.ts";
import { quote } from "./messages.ts";

/** Checks that all answers are the same. */
export class Agreement implements Monitor {
  first: { readonly node: NodeId; readonly step: number; readonly text: Data } | undefined;

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    // Other answers are left to `Validity`.
    if (observation.kind !== "reply" || typeof observation.result !== "string") return;
    const first = this.first ??= { node, step, text: observation.result };
    if (first.text === observation.result) return;
    return {
      message: `${first.node} answered ${quote(first.text)} at step ${first.step}, but ${node} ` +
        `answered ${quote(observation.result)} at step ${step}.`,
      steps: [...new Set([first.step, step])],
      nodes: [...new Set([first.node, node])],
    };
  }

  hasJudged(): boolean {
    return this.first !== undefined;
  }
}

/** Checks that every answer is a value that a client has proposed. */
export class Validity implements Monitor {
  readonly proposed = new Set<Data>();
  hasSeenAnswer = false;

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (observation.kind === "command") this.proposed.add(Object(observation.command.body).value);
    this.hasSeenAnswer ||= observation.kind === "reply";
    if (observation.kind !== "reply" || this.proposed.has(observation.result)) return;
    return {
      message: `At step ${step}, ${node} answered ${quote(observation.result)}, which no client ` +
        "had proposed.",
      steps: [step],
      nodes: [node],
    };
  }

  hasJudged(): boolean {
    return this.hasSeenAnswer;
  }
}

/** Records the clients that wait for an answer. A crash of their node ends the wait. */
export class WaitingClients implements TaskLog {
  readonly waiting = new Map<string, { readonly node: NodeId; readonly step: number }>();

  /** @param lostNodes nodes that owe no answers, since they may be down for good */
  constructor(readonly lostNodes: readonly NodeId[]) {}

  observe({ node, step }: Moment, observation: Observation): void {
    if (observation.kind === "command" && !this.lostNodes.includes(node)) {
      this.waiting.set(observation.command.id, { node, step });
    } else if (observation.kind === "reply") this.waiting.delete(observation.id);
    else if (observation.kind === "crash") {
      for (const [id, client] of this.waiting) if (client.node === node) this.waiting.delete(id);
    }
  }

  findOpenTask(): OpenTask | undefined {
    for (const [id, { node, step }] of this.waiting) {
      const words = `${node} did not answer the client that proposed a value at step ${step}`;
      const awaited = { what: "answer its client", name: "reply", target: id };
      return { words, step, nodes: [node], label: "client gets no answer", node, awaited };
    }
  }
}
