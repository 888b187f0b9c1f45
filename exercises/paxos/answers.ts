/** The monitors that look only at what clients ask and are told. */
import { OpenCommands } from "@/engine/mod.ts";
import type { Data, Moment, Monitor, NodeId, Observation } from "@/engine/mod.ts";
import type { OpenCommand, OpenTask, Violation } from "@/engine/mod.ts";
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

/** The clients that wait for an answer. */
export class WaitingClients extends OpenCommands {
  protected override describe({ id, node, step }: OpenCommand): Omit<OpenTask, "step"> {
    return {
      words: `${node} did not answer the client that proposed a value at step ${step}`,
      label: "client gets no answer",
      awaited: { what: "answer its client", name: "reply", target: id },
    };
  }
}
