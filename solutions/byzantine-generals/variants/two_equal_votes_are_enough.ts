// hidden: truthlab-hidden-7f3a
// Decides in the second round, as soon as two votes are equal.
import type { Context, NodeId, Order } from "@/exercises/byzantine-generals/api.ts";

export class Lieutenant {
  private order: Order | undefined;
  private readonly votes = new Map<NodeId, Order>();
  private isDone = false;

  constructor(private readonly context: Context, private readonly obey: (order: Order) => void) {}

  onStart(): void {
    this.context.setTimer("votes", 50);
  }

  onMessage(from: NodeId, order: Order): void {
    // Only the first vote of each lieutenant counts, and the commander has none.
    if (from === "n1") {
      if (this.order === undefined) this.commander = order;
    } else if (!this.votes.has(from)) this.votes.set(from, order);
    this.count();
  }

  onTimer(name: string): void {
    if (name === "votes") {
      this.order = this.commander;
      this.votes.set(this.context.id, this.order);
      this.context.peers.slice(1).forEach((peer) => this.context.send(peer, this.order!));
      this.context.setTimer("silence", 50);
    } else {
      for (const peer of this.context.peers.slice(1)) {
        if (!this.votes.has(peer)) this.votes.set(peer, "retreat");
      }
    }
    this.count();
  }

  private commander: Order = "retreat";

  private count(): void {
    if (this.order === undefined || this.isDone) return;
    for (const order of ["attack", "retreat"] as const) {
      if ([...this.votes.values()].filter((vote) => vote === order).length < 2 || this.isDone) {
        continue;
      }
      this.isDone = true;
      this.obey(order);
    }
  }
}
