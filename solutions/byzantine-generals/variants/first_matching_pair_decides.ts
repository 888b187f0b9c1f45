// hidden: truthlab-hidden-7f3a
// A lieutenant obeys once two votes match, even before it has heard from the commander.
import type { Context, Order } from "@/exercises/byzantine-generals/api.ts";

const COMMANDER = "n1";
const SILENCE_MS = 70;

export class Lieutenant {
  /** The first vote of each lieutenant, including this one. */
  private readonly votes = new Map<string, Order>();
  private hasObeyed = false;

  constructor(
    private readonly context: Context,
    private readonly obey: (order: Order) => void,
  ) {}

  onStart(): void {
    this.context.setTimer("silence", SILENCE_MS);
  }

  onMessage(from: string, order: Order): void {
    if (from === COMMANDER) this.vote(order);
    else if (!this.votes.has(from)) this.count(from, order);
  }

  onTimer(): void {
    this.vote("retreat");
  }

  private vote(order: Order): void {
    if (this.votes.has(this.context.id)) return;
    this.context.clearTimer("silence");
    for (const peer of this.context.peers) {
      if (peer !== COMMANDER) this.context.send(peer, order);
    }
    this.count(this.context.id, order);
  }

  private count(voter: string, order: Order): void {
    this.votes.set(voter, order);
    const matching = [...this.votes.values()].filter((vote) => vote === order);
    if (this.hasObeyed || matching.length < 2) return;
    this.hasObeyed = true;
    this.obey(order);
  }
}
