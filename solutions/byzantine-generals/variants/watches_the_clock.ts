// hidden: truthlab-hidden-7f3a
// Has a single timer, which fires every 25 ms, and reads the clock to know which round it is.
import type { Context, NodeId, Order } from "@/exercises/byzantine-generals/api.ts";

export class Lieutenant {
  private readonly votes = new Map<NodeId, Order>();
  private hasDecided = false;
  private order: Order | undefined;

  constructor(private readonly context: Context, private readonly obey: (order: Order) => void) {}

  onStart(): void {
    this.context.setTimer("tick", 25);
  }

  onMessage(from: NodeId, order: Order): void {
    this.votes.set(from, order);
  }

  onTimer(): void {
    const now = this.context.now();
    if (now >= 50 && this.order === undefined) {
      this.order = this.votes.get("n1") ?? "retreat";
      for (const peer of this.context.peers) {
        if (peer !== "n1") this.context.send(peer, this.order);
      }
    }
    if (now < 120) return this.context.setTimer("tick", 25);
    if (this.hasDecided) return;
    this.hasDecided = true;
    this.votes.set("n1", this.order!);
    const retreats = [...this.votes.values()].filter((vote) => vote === "retreat").length;
    this.obey(this.votes.size - retreats >= 2 ? "attack" : "retreat");
  }
}
