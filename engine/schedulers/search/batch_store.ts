import type { NodeId, Observation, ObservedKinds } from "../../types.ts";
import { encode } from "../../world/encode.ts";
import { kindOfObservation } from "../../world/observed_kinds.ts";

/** Observations of one step of a node. Equal ids mean equal observations. */
export interface Batch {
  readonly id: number;
  readonly node: NodeId;
  readonly seen: readonly Observation[];
}

/**
 * Gives each different list of observations a number. Many steps look the same to the monitors,
 * and even more to a monitor that observes only some kinds.
 */
export class BatchStore {
  readonly #kinds: ObservedKinds;
  readonly #observationIds = new Map<string, number>();
  readonly #byKey = new Map<string, Batch>();
  /** By id of a batch: the ids of its observations, and the results of `select`. */
  readonly #details: { ids: readonly number[]; selections: Map<ObservedKinds, Batch> }[] = [];

  /** @param kinds the kinds that any monitor observes. Batches leave out all others. */
  constructor(kinds: ObservedKinds) {
    this.#kinds = kinds;
  }

  intern(node: NodeId, observations: readonly Observation[]): Batch {
    const seen = observations.filter((each) => (kindOfObservation(each) & this.#kinds) !== 0);
    return this.#intern(node, seen, seen.map((each) => this.#idOf(each)));
  }

  /** Returns the part of a batch that has these kinds. */
  select(batch: Batch, kinds: ObservedKinds): Batch {
    const { ids, selections } = this.#details[batch.id];
    const known = selections.get(kinds);
    if (known !== undefined) return known;
    const { node, seen } = batch;
    const isSelected = (_: unknown, at: number) => (kindOfObservation(seen[at]) & kinds) !== 0;
    const selection = this.#intern(node, seen.filter(isSelected), ids.filter(isSelected));
    selections.set(kinds, selection);
    return selection;
  }

  #idOf(observation: Observation): number {
    const text = encode(observation);
    const id = this.#observationIds.get(text) ?? this.#observationIds.size;
    this.#observationIds.set(text, id);
    return id;
  }

  #intern(node: NodeId, seen: readonly Observation[], ids: readonly number[]): Batch {
    const key = `${ids.join()} ${node}`;
    const known = this.#byKey.get(key);
    if (known !== undefined) return known;
    const batch = { id: this.#details.length, node, seen };
    this.#byKey.set(key, batch);
    this.#details.push({ ids, selections: new Map() });
    return batch;
  }
}
