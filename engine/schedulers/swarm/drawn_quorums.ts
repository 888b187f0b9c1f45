import { digest } from "../../world/encode.ts";
import type { PendingEvent } from "../../world/pending_event.ts";
import type { HoldingNetwork } from "../holding_network.ts";
import { type FaultMix, SHORT_OUTAGE_MS_MAX } from "./fault_mix.ts";
import type { Stream } from "./message_faults.ts";

/** The nodes that a broadcast and its retries can reach, until a time. */
interface Reach {
  readonly nodes: readonly number[];
  readonly untilMs: number;
}

/**
 * Lets each broadcast reach only a bare majority or fewer nodes. Independent faults on each link
 * seldom leave two rounds of a protocol with just one node in common.
 */
export class DrawnQuorums {
  /** By the step that sent a message. Undefined if it was not a broadcast. */
  readonly #byStep = new Map<number, Reach | undefined>();
  /** By sender and content. */
  readonly #byContent = new Map<number, Reach>();

  constructor(private readonly network: HoldingNetwork, private readonly mix: FaultMix) {}

  /** Returns the fate of a message that is due, if its receiver is outside the quorum. */
  findStream(message: PendingEvent): Stream | undefined {
    const { causeStep, node } = message;
    if (!this.#byStep.has(causeStep)) this.#byStep.set(causeStep, this.#findReach(message));
    const reach = this.#byStep.get(causeStep);
    if (reach === undefined || reach.nodes.includes(node)) return undefined;
    if (reach.untilMs <= this.network.world.nowMs) return undefined;
    return { fate: this.mix.faults.has("delay") ? "held" : "lost", untilMs: reach.untilMs };
  }

  #findReach({ from, node, causeStep, payload }: PendingEvent): Reach | undefined {
    const { network, network: { random, world: { nowMs } }, mix } = this;
    const isBroadcast = network.listMessages([from], network.nodes)
      .some((other) => other.causeStep === causeStep && other.node !== node);
    if (!isBroadcast) return undefined;
    const key = digest(payload) ^ from;
    if ((this.#byContent.get(key)?.untilMs ?? 0) <= nowMs) {
      const quorum = network.drawQuorum(from);
      const size = random.chance(mix.quorums)
        ? quorum.length
        : random.between(1, quorum.length - 1);
      const untilMs = nowMs + random.pick([mix.outageMsMax, SHORT_OUTAGE_MS_MAX]);
      this.#byContent.set(key, { nodes: quorum.slice(0, size), untilMs });
    }
    return this.#byContent.get(key);
  }
}
