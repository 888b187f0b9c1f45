import type { Data, Moment, NodeId, Observation } from "../types.ts";
import { hideFromSearch } from "./hide_from_search.ts";

/** Returns whether a message of the network contains the broadcast message with this id. */
export type ContainsBroadcast = (message: Data, id: string) => boolean;

interface Receipt {
  readonly node: NodeId;
  readonly step: number;
  readonly message: Data;
  readonly previous: Receipt | undefined;
}

/** Records which messages reached which node, to explain why a delivery is missing. */
export class ReceiptLog {
  /**
   * Returns the latest receipt, which links to the earlier ones. A function, because a search
   * compares and copies all other fields of a monitor.
   */
  getLatest: () => Receipt | undefined = () => undefined;

  constructor(readonly containsBroadcast: ContainsBroadcast) {}

  observe({ node, step }: Moment, observation: Observation): void {
    if (observation.kind !== "deliver") return;
    const receipt = { node, step, message: observation.message, previous: this.getLatest() };
    this.getLatest = hideFromSearch(receipt);
  }

  /** Returns the step at which a node first received a broadcast message, if it did. */
  findReceivedStep(node: NodeId, id: string): number | undefined {
    let firstStep: number | undefined;
    for (let receipt = this.getLatest(); receipt !== undefined; receipt = receipt.previous) {
      if (receipt.node === node && this.containsBroadcast(receipt.message, id)) {
        firstStep = receipt.step;
      }
    }
    return firstStep;
  }
}
