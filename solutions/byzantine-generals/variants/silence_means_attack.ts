// hidden: truthlab-hidden-7f3a
// Counts a missing vote as a vote to attack.
import type { Context, NodeId, Order } from "@/exercises/byzantine-generals/api.ts";

export class Lieutenant {
  private said: Record<NodeId, Order> = {};

  constructor(private readonly context: Context, private readonly obey: (order: Order) => void) {}

  onStart(): void {
    this.context.setTimer("2", 50);
  }

  onMessage(from: NodeId, order: Order): void {
    this.said = { ...this.said, [from]: order };
  }

  onTimer(round: string): void {
    if (round === "2") {
      const order = this.said["n1"] ?? "attack";
      this.said = { ...this.said, [this.context.id]: order };
      for (const peer of this.context.peers) this.context.send(peer, order);
      this.context.setTimer("3", 50);
    } else {
      const retreats = ["n2", "n3", "n4"].filter((id) => this.said[id] === "retreat");
      this.obey(retreats.length > 1 ? "retreat" : "attack");
    }
  }
}
