// hidden: truthlab-hidden-7f3a
// Counts only votes that have arrived. A tie means "retreat".
import type { Context, NodeId, Order } from "@/exercises/byzantine-generals/api.ts";

export class Lieutenant {
  private readonly heard = new Map<NodeId, Order>();

  constructor(private readonly context: Context, private readonly obey: (order: Order) => void) {}

  onStart(): void {
    this.context.setTimer("pass on", 50);
    this.context.setTimer("decide", 100);
  }

  onMessage(from: NodeId, order: Order): void {
    // Ignore orders that the commander sends after the first 50 ms.
    if (from !== "n1" || this.context.now() < 50) this.heard.set(from, order);
  }

  onTimer(name: string): void {
    const order = this.heard.get("n1");
    if (name === "decide") {
      let sum = 0;
      for (const vote of this.heard.values()) sum += vote === "attack" ? 1 : -1;
      this.obey(sum > 0 ? "attack" : "retreat");
    } else if (order !== undefined) {
      for (const peer of this.context.peers) if (peer !== "n1") this.context.send(peer, order);
    }
  }
}
