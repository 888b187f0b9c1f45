import type { Moment, Monitor, NodeId, Observation, Violation } from "../types.ts";
import { assertCallbacks } from "./assert_options.ts";
import { type ContainsBroadcast, ReceiptLog } from "./receipt_log.ts";
import { reportUnreadable } from "./report_unreadable.ts";

/** A broadcast or delivery by the program. Ids are unique within a run. */
export type BroadcastEvent =
  | { readonly kind: "broadcast"; readonly id: string }
  | { readonly kind: "deliver"; readonly id: string };

export interface CausalDeliveryOptions {
  /**
   * Returns the broadcast or delivery in an observation, if any. "Delivered" means handed to the
   * application, not received from the network.
   */
  readonly read: (observation: Observation) => BroadcastEvent | undefined;
  /**
   * Returns whether a network message contains a broadcast message. With it, a violation's message
   * also says when the missing message had reached the node.
   */
  readonly containsBroadcast?: ContainsBroadcast;
}

/**
 * Causal delivery: if the broadcast of one message happened before that of another, every node
 * delivers them in that order (Birman, Schiper and Stephenson, "Lightweight causal and atomic group
 * multicast", ACM TOCS 9(3), 1991, section 3).
 *
 * What a node has broadcast or delivered so far is the causal past of what it broadcasts next. A
 * node's own messages count as delivered to it, since not every program delivers them to itself.
 */
export function causalDelivery(options: CausalDeliveryOptions): Monitor {
  assertCallbacks("causalDelivery", options, ["read"]);
  return new CausalDelivery(options);
}

interface SeenBroadcast {
  readonly node: string;
  readonly step: number;
  readonly causalPast: ReadonlySet<string>;
}

class CausalDelivery implements Monitor {
  readonly broadcasts = new Map<string, SeenBroadcast>();
  /** By node: messages that it has broadcast or delivered. */
  readonly seenIds = new Map<string, Set<string>>();
  readonly receipts: ReceiptLog;

  constructor(readonly options: CausalDeliveryOptions) {
    this.receipts = new ReceiptLog(options.containsBroadcast ?? (() => false));
  }

  observe(moment: Moment, observation: Observation): Violation | undefined {
    this.receipts.observe(moment, observation);
    const event = this.options.read(observation);
    if (event === undefined) return;
    if (!isBroadcastEvent(event)) {
      const expected = '{kind: "broadcast", id}, {kind: "deliver", id} or undefined';
      return reportUnreadable(moment, { callback: "read", value: event, expected });
    }
    const { node, step } = moment;
    let known = this.seenIds.get(node);
    if (known === undefined) this.seenIds.set(node, known = new Set());
    if (event.kind === "broadcast") {
      this.broadcasts.set(event.id, { node, step, causalPast: new Set(known) });
    } else {
      const violation = this.checkDelivery(moment, event.id, known);
      if (violation !== undefined) return violation;
    }
    known.add(event.id);
  }

  hasJudged(): boolean {
    const isFromOther = (id: string, node: string): boolean =>
      (this.broadcasts.get(id)?.node ?? node) !== node;
    return [...this.seenIds].some(([node, ids]) => [...ids].some((id) => isFromOther(id, node)));
  }

  private checkDelivery(
    { node, step }: Moment,
    id: string,
    known: ReadonlySet<string>,
  ): Violation | undefined {
    const broadcast = this.broadcasts.get(id);
    const missing = broadcast && findMissing(broadcast.causalPast, known);
    if (broadcast === undefined || missing === undefined) return;
    const cause = this.broadcasts.get(missing);
    const verb = cause?.node === broadcast.node ? "broadcast" : "delivered";
    const reason = `${id} depends on ${missing}: ${broadcast.node} had already ${verb} ` +
      `${missing} when it broadcast ${id} at step ${broadcast.step}`;
    return reportEarlyDelivery(
      { node, step, id, missing, reason, author: broadcast.node },
      this.receipts,
      [
        cause?.step ?? broadcast.step,
        broadcast.step,
      ],
    );
  }
}

/** An id that is an object would never equal another one. */
function isBroadcastEvent(event: BroadcastEvent | null): boolean {
  return (event?.kind === "broadcast" || event?.kind === "deliver") && event.id !== undefined &&
    typeof event.id !== "object";
}

function findMissing(ids: ReadonlySet<string>, known: ReadonlySet<string>): string | undefined {
  for (const id of ids) if (!known.has(id)) return id;
}

/** The delivery of a message before another one that had to come first. */
interface EarlyDelivery {
  readonly node: NodeId;
  readonly step: number;
  readonly id: string;
  /** The id of the message that had to come first. It may never be delivered. */
  readonly missing: string;
  readonly reason: string;
  /** The node that `reason` names. */
  readonly author?: NodeId;
}

/** Describes a delivery that is too early, and when the missing message had arrived. */
export function reportEarlyDelivery(
  { node, step, id, missing, reason, author }: EarlyDelivery,
  receipts: ReceiptLog,
  steps: readonly number[],
): Violation {
  const receivedStep = receipts.findReceivedStep(node, missing);
  const receiptText = receivedStep === undefined
    ? ""
    : ` ${node} received ${missing} at step ${receivedStep}.`;
  return {
    message: `${node} delivered ${id} at step ${step} without delivering ${missing} first. But ` +
      `${reason}.${receiptText}`,
    steps: [...new Set([...steps, receivedStep ?? step, step])],
    ...author !== undefined && { nodes: [node, author] },
  };
}
