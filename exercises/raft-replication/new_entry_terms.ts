import type { Moment, Monitor, NodeId, Observation, Violation } from "@/engine/mod.ts";
import { RAFT_ADAPTER, readRaft } from "@/engine/raft/mod.ts";

/** Checks the term of a leader's entry for the latest command. Bodies must be different strings. */
export class NewEntryTerms implements Monitor {
  readonly ledTerms = new Map<NodeId, number>();
  latest?: { readonly body: unknown; readonly step: number; readonly term?: number };
  hasSeenEntry = false;

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (observation.kind === "command") {
      this.latest = { body: Object(observation.command).body, step, term: this.ledTerms.get(node) };
    }
    if (observation.kind !== "send") return;
    const message = readRaft(RAFT_ADAPTER, observation.message);
    if (message?.kind !== "append") return;
    this.ledTerms.set(node, message.term);
    if (this.latest?.term !== message.term) return;
    const { body, step: commandStep } = this.latest;
    const entry = message.entries.find(({ command }) => (Object(command).body ?? command) === body);
    this.hasSeenEntry ||= entry !== undefined;
    if (entry === undefined || entry.term === message.term) return;
    return {
      message: `At step ${step}, ${node} sent "${body}" in an entry of term ${entry.term}. ` +
        `But it got that command as the leader of term ${message.term}.`,
      steps: [...new Set([commandStep, step])],
      nodes: [node],
    };
  }

  hasJudged(): boolean {
    return this.hasSeenEntry;
  }
}
