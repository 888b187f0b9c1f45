import type { Moment, NodeId, Observation } from "../types.ts";
import { RAFT_ADAPTER } from "./raft_adapter.ts";
import { readRaft } from "./raft_message.ts";

/** Finds the nodes that act as leaders, including those that do not know of a later term yet. */
export class ActingLeaders {
  /** By node: the term in which it sends AppendEntries. */
  readonly #terms = new Map<NodeId, number>();
  #newest = { node: "", term: 0 };

  /** The leader of the highest term that has had one, unless it has crashed or stepped down. */
  get newest(): NodeId | undefined {
    const { node, term } = this.#newest;
    return this.#terms.get(node) === term ? node : undefined;
  }

  get nodes(): NodeId[] {
    return [...this.#terms.keys()];
  }

  observe({ node }: Moment, observation: Observation): void {
    if (observation.kind === "crash") this.#terms.delete(node);
    if (observation.kind !== "send") return;
    const message = readRaft(RAFT_ADAPTER, observation.message);
    if (message?.kind === "append") {
      this.#terms.set(node, message.term);
      if (message.term > this.#newest.term) this.#newest = { node, term: message.term };
    } else if (message !== undefined && message.term > (this.#terms.get(node) ?? Infinity)) {
      this.#terms.delete(node);
    }
  }
}
