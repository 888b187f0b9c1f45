// hidden: truthlab-hidden-7f3a
// Forwards the commander's order as soon as it arrives. If none arrives within 50 ms, sends
// "retreat".
import type { Context, NodeId, Order } from "@/exercises/byzantine-generals/api.ts";

export class Lieutenant {
  private votes: Partial<Record<NodeId, Order>> = {};

  constructor(private readonly context: Context, private readonly obey: (order: Order) => void) {}

  onStart(): void {
    this.context.setTimer("silence", 50);
    this.context.setTimer("end", 100);
  }

  onMessage(from: NodeId, order: Order): void {
    if (from !== "n1") this.votes[from] ??= order;
    else if (this.votes.n1 === undefined) this.pass(order);
  }

  onTimer(name: string): void {
    if (name === "silence" && this.votes.n1 === undefined) this.pass("retreat");
    if (name !== "end") return;
    const attacks = Object.values(this.votes).filter((order) => order === "attack");
    this.obey(attacks.length >= 2 ? "attack" : "retreat");
  }

  private pass(order: Order): void {
    this.votes.n1 = order;
    for (const peer of this.context.peers.slice(1)) this.context.send(peer, order);
  }
}
