// hidden: truthlab-hidden-7f3a
// Obeys the commander's order unless both other lieutenants received the opposite one.
import type { Context, NodeId, Order } from "@/exercises/byzantine-generals/api.ts";

export class Lieutenant {
  private plan: Order = "retreat";
  private isOpen = true;
  private readonly doubts = new Set<NodeId>();

  constructor(private readonly context: Context, private readonly obey: (order: Order) => void) {}

  onStart(): void {
    for (const peer of this.context.peers) if (peer !== "n1") this.doubts.add(peer);
    this.context.setTimer("closed", 50);
  }

  private readonly heard: Record<NodeId, Order> = {};

  onMessage(from: NodeId, order: Order): void {
    if (from !== "n1") this.heard[from] = order;
    else if (this.isOpen) this.plan = order;
  }

  onTimer(name: string): void {
    if (name === "closed") {
      this.isOpen = false;
      for (const peer of this.doubts) this.context.send(peer, this.plan);
      return this.context.setTimer("count", 60);
    }
    for (const peer of this.doubts) {
      if ((this.heard[peer] ?? "retreat") === this.plan) this.doubts.delete(peer);
    }
    const other = this.plan === "attack" ? "retreat" : "attack";
    this.obey(this.doubts.size === 2 ? other : this.plan);
  }
}
