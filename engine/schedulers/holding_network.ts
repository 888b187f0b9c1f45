import type { Random } from "../world/random.ts";
import type { PendingEvent, World } from "../world/world.ts";

/** Holds events back from a world, for the swarm and for steered runs. Nodes are given by index. */
export class HoldingNetwork {
  readonly nodes: readonly number[];
  /** Messages and timers that wait for the end of an outage. */
  protected readonly waiting: PendingEvent[] = [];
  /** Messages that arrive only when the scheduler says so. */
  protected readonly late: Set<PendingEvent> = new Set();
  #lateSeenCount = 0;

  constructor(readonly world: World, readonly random: Random, readonly lateMax: number = 60) {
    this.nodes = [...world.nodes.keys()];
  }

  /** Returns the messages in flight from any of these nodes to any of those, held or not. */
  listMessages(from: readonly number[], to: readonly number[]): PendingEvent[] {
    const messages: PendingEvent[] = [];
    for (const sender of from) {
      for (const receiver of to) {
        const onLink = this.world.messagesOn(sender, receiver);
        if (onLink.size === 0) continue;
        for (const message of onLink.values()) messages.push(message);
      }
    }
    return messages;
  }

  /** Draws a node and just enough others for a majority, as far as possible among `preferred`. */
  drawQuorum(node: number, preferred: readonly number[] = []): number[] {
    const { random } = this;
    const drawn = new Set([node].concat(random.shuffle(preferred), random.shuffle(this.nodes)));
    return [...drawn].slice(0, (this.nodes.length >> 1) + 1);
  }

  /**
   * Keeps the first few late messages, and an even sample of the others. Returns the message for
   * which there is no room, if any.
   */
  protected keepLate(message: PendingEvent): PendingEvent | undefined {
    this.#lateSeenCount++;
    if (this.late.add(message).size <= this.lateMax) return undefined;
    const place = this.random.between(this.lateMax >> 1, this.#lateSeenCount - 1);
    const evicted = [...this.late][place] ?? message;
    this.late.delete(evicted);
    return evicted;
  }

  /** Removes a share of the late messages to one node, or to all, and returns them. */
  protected takeLate(node?: number, share = 1): PendingEvent[] {
    const taken = [...this.late]
      .filter((message) => (node ?? message.node) === message.node && this.random.chance(share));
    for (const message of taken) this.late.delete(message);
    this.#lateSeenCount = this.late.size;
    return taken;
  }

  /** Puts everything back into the world's queue, where a replay of the run has it, too. */
  returnAll(): void {
    for (const event of [...this.waiting.splice(0), ...this.takeLate()]) {
      this.world.queue.push(event);
    }
  }
}
