/**
 * Updates that overlap can take effect in any order, and a checker must try them all. So clients hold
 * an update back if there would be too many orders. That keeps every run decidable, for any model.
 */
import type { Moment, NodeId, Observation } from "../types.ts";
import type { Random } from "../world/random.ts";
import { Agreement } from "./agreement.ts";
import type { Body, ServiceDescription } from "./description.ts";
import { exploreOrders, type Possibility, type Update } from "./explore_orders.ts";
import { SingleCopy } from "./single_copy.ts";

export interface UpdateGate {
  observe(moment: Moment, observation: Observation): void;
  /** Returns those of the nodes that may get an update now. */
  admit(nodes: readonly NodeId[]): readonly NodeId[];
}

export function createUpdateGate(description: ServiceDescription, random: Random): UpdateGate {
  return description.promise === "one copy"
    ? new OneCopyGate(description)
    : new AgreementGate(description, random.chance(ONE_WRITER_SHARE));
}

/** Updates may overlap up to this number of possibilities: five additions, or four appends. */
const POSSIBILITIES_MAX = 32;
/** Beyond that, they come one by one. Only so many may follow one that a crash has left open. */
const UNCLEAR_UPDATES_MAX = 3;

class OneCopyGate implements UpdateGate {
  readonly #copy: SingleCopy;
  readonly #open = new Map<string, Update & { readonly node: NodeId; isLost?: true }>();
  /** Undefined once they have stayed too many without an open update, as the orders of a log do. */
  #possibilities: readonly Possibility[] | undefined;
  #unclearCount = 0;
  #nextBit = 1n;

  constructor(description: ServiceDescription) {
    this.#copy = new SingleCopy(description);
    this.#possibilities = [{ state: this.#copy.initial, applied: 0n }];
  }

  observe({ node }: Moment, observation: Observation): void {
    if (observation.kind === "command") {
      const body: Body = observation.command.body;
      if (!this.#copy.isRead(body)) this.#begin(observation.command.id, node, body);
    } else if (observation.kind === "reply") {
      const bit = this.#open.get(observation.id)?.bit;
      if (bit === undefined) return;
      this.#open.delete(observation.id);
      this.#possibilities = this.#possibilities?.filter(({ applied }) => (applied & bit) !== 0n);
    } else if (observation.kind === "crash") {
      for (const update of this.#open.values()) if (update.node === node) update.isLost = true;
    }
  }

  admit(nodes: readonly NodeId[]): readonly NodeId[] {
    if (this.#hasRoom()) return nodes;
    const isIdle = this.#open.values().every(({ isLost }) => isLost);
    return isIdle && this.#unclearCount < UNCLEAR_UPDATES_MAX ? nodes : [];
  }

  #hasRoom(): boolean {
    return (this.#possibilities?.length ?? Infinity) <= POSSIBILITIES_MAX;
  }

  #begin(id: string, node: NodeId, body: Body): void {
    if (!this.#hasRoom()) {
      this.#possibilities = undefined;
      if (this.#open.size > 0) this.#unclearCount++;
    }
    this.#open.set(id, { body, node, bit: this.#nextBit, after: 0n });
    this.#nextBit <<= 1n;
    this.#possibilities &&= exploreOrders(this.#copy, this.#possibilities, [
      ...this.#open.values(),
    ]);
  }
}

/** Maximum number of updates between two agreements, unless they have only one order. */
const UNORDERED_UPDATES_MAX = 6;
/** Share of the runs in which one node gets all updates until the next agreement. */
const ONE_WRITER_SHARE = 0.35;

class AgreementGate implements UpdateGate {
  readonly #agreement: Agreement;

  constructor(description: ServiceDescription, readonly hasOneWriter: boolean) {
    this.#agreement = new Agreement(description);
  }

  observe(moment: Moment, observation: Observation): void {
    this.#agreement.observe(moment, observation);
  }

  admit(nodes: readonly NodeId[]): readonly NodeId[] {
    const agreement = this.#agreement;
    agreement.catchUp();
    const hasRoom = !this.hasOneWriter && agreement.recent.length < UNORDERED_UPDATES_MAX;
    // A node need not save what its peers can tell it again. Its update could then miss older ones.
    return nodes.filter((node) =>
      !agreement.forgetfulNodes.has(node) && (hasRoom || agreement.isInOrder(node))
    );
  }
}
