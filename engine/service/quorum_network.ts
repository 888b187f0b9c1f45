import type { Fault } from "../declared_world.ts";
import { SteeredNetwork } from "../schedulers/steered_network.ts";
import type { Random } from "../world/random.ts";
import type { PendingEvent, World } from "../world/world.ts";

/** The delay of every message in a steered run, so that a protocol moves in whole hops. */
export const HOP_MS = 5;

const CALM_MS_MAX = 1_000;

/**
 * A network in which only a group of nodes hears each other. Other messages are held back, if the
 * world allows it. Nodes are given by index.
 */
export class QuorumNetwork extends SteeredNetwork {
  group: readonly number[];
  /** Held messages are delayed, and the network drops them if there are too many. */
  readonly #mayHold: boolean;
  readonly #mayCopy: boolean;
  /** How often the nodes that know the least are preferred. */
  readonly #ignorantShare: number;
  readonly #minorityShare: number;
  /** All nodes, beginning with the one that has been out of touch for the longest time. */
  #byLastContact: readonly number[];

  constructor(faults: readonly Fault[], world: World, random: Random) {
    super(world, random);
    this.#mayHold = faults.includes("delay") && faults.includes("loss");
    this.#mayCopy = this.#mayHold && faults.includes("duplication");
    this.#ignorantShare = random.pick([0.5, 0.9, 1]);
    this.#minorityShare = random.pick([0, 0, 0, 0.5]);
    this.group = this.#byLastContact = random.shuffle(this.nodes);
    const drawShare = (fault: Fault, share: number): number =>
      faults.includes(fault) && random.chance(0.25) ? share : 0;
    this.shares = {
      lost: this.#mayHold ? 0 : drawShare("loss", 0.2),
      copied: this.#mayCopy ? drawShare("duplication", 0.2) : 0,
      torn: drawShare("crash", 0.04),
    };
  }

  /** Chooses a new group with these nodes in it: usually a bare majority, sometimes one node less. */
  regroup(...members: readonly number[]): void {
    const { random, nodes } = this;
    const size = (nodes.length >> 1) + (random.chance(this.#minorityShare) ? 0 : 1);
    this.group = [...new Set([...members, ...this.rankNodes()])].slice(0, Math.max(1, size));
  }

  /** Returns all nodes, usually beginning with those that have missed the most. */
  rankNodes(): readonly number[] {
    const { random } = this;
    return random.chance(this.#ignorantShare) ? this.#byLastContact : random.shuffle(this.nodes);
  }

  /** Records that these nodes have been in touch, the last one most recently. */
  recordContact(nodes: readonly number[]): void {
    const newestFirst = new Set([...this.#byLastContact, ...nodes].reverse());
    this.#byLastContact = [...newestFirst].reverse();
  }

  /** Runs without faults until `isDone`. With `keepsCopies`, each message will arrive again later. */
  runCalmly(isDone: () => boolean, keepsCopies: boolean): void {
    const { shares } = this;
    this.shares = { copied: keepsCopies && this.#mayCopy ? 1 : 0 };
    this.run(CALM_MS_MAX, isDone);
    this.shares = shares;
  }

  hop(): void {
    const untilMs = this.world.nowMs + HOP_MS;
    this.run(HOP_MS);
    this.world.advanceTo(untilMs);
  }

  /** Lets one more hop reach these nodes, and then holds everything. Returns what it has held. */
  interrupt(receivers: readonly number[]): PendingEvent[] {
    const earlier = new Set(this.late);
    for (const group of [receivers, []]) {
      this.group = group;
      this.hop();
    }
    this.recordContact(receivers);
    return [...this.late.difference(earlier)];
  }

  /** Delivers those of the messages that are still held, and go to one of the receivers. */
  release(messages: readonly PendingEvent[], receivers: readonly number[]): void {
    for (const message of messages) {
      if (this.world.isOver || message.isGone || !receivers.includes(message.node)) continue;
      if (this.late.delete(message)) super.handle(message);
    }
  }

  protected override handle(event: PendingEvent): void {
    const isHeard = this.group.includes(event.from) && this.group.includes(event.node);
    if (event.kind === "timer" || isHeard || !this.#mayHold) super.handle(event);
    else this.holdBack(event);
  }
}
