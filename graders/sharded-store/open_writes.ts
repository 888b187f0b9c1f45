// hidden: truthlab-hidden-7f3a
import type { ClientCommand, Observation } from "@/engine/mod.ts";
import type { Command } from "@/exercises/sharded-store/api.ts";

/** To explain a read, the checker may have to try every subset of a key's unanswered writes. */
const OPEN_WRITES_MAX = 8;

/** Keeps the history of a run small enough to decide. */
export class OpenWrites {
  /** By the id of an unanswered write: its key. */
  readonly #keys = new Map<string, string>();
  readonly #sentIds = new Set<string>();
  /** The ids of the writes that were turned into reads, and stay so in a retry. */
  readonly #readIds = new Set<string>();

  observe(observation: Observation): void {
    if (observation.kind === "reply") this.#keys.delete(observation.id);
  }

  /** Returns a read in place of a new write to a key that has too many open ones. */
  limit(order: ClientCommand): ClientCommand {
    const { id, op, key, shard } = order.body as Command;
    if (op !== "put" && op !== "add") return order;
    if (!this.#sentIds.has(id)) {
      this.#sentIds.add(id);
      const openCount = [...this.#keys.values()].filter((each) => each === key).length;
      if (openCount < OPEN_WRITES_MAX) this.#keys.set(id, key);
      else this.#readIds.add(id);
    }
    return this.#readIds.has(id) ? { ...order, body: { id, op: "get", key, shard } } : order;
  }
}
