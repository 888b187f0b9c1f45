// hidden: truthlab-hidden-7f3a
// A lieutenant obeys as soon as two votes match, and a silent commander means "attack".
import type { Context, Order } from "@/exercises/byzantine-generals/api.ts";

const COMMANDER = "n1";
const SILENCE_MS = 70;
const DEFAULT_ORDER: Order = "attack";

export class Lieutenant {
  /** One vote per lieutenant. The commander's order is this lieutenant's own vote. */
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
    if (from === COMMANDER) this.castOwnVote(order);
    else if (!this.votes.has(from)) this.count(from, order);
  }

  onTimer(): void {
    this.castOwnVote(DEFAULT_ORDER);
  }

  private castOwnVote(order: Order): void {
    if (this.votes.has(this.context.id)) return;
    for (const peer of this.context.peers.slice(1)) this.context.send(peer, order);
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
