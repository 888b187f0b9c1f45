// hidden: truthlab-hidden-7f3a
// Sends nothing if the order is "retreat", since a missing vote means the same.
import type { Context, NodeId, Order } from "@/exercises/byzantine-generals/api.ts";

export class Lieutenant {
  private readonly attack = { n1: false, n2: false, n3: false, n4: false } as Record<
    NodeId,
    boolean
  >;

  constructor(private readonly context: Context, private readonly obey: (order: Order) => void) {}

  onStart(): void {
    this.context.setTimer("one", 50);
  }

  onMessage(from: NodeId, order: Order): void {
    this.attack[from] = order === "attack";
  }

  onTimer(name: string): void {
    const { id, peers } = this.context;
    if (name === "one") {
      this.attack[id] = this.attack.n1;
      if (this.attack[id]) { for (const peer of peers.slice(1)) this.context.send(peer, "attack"); }
      this.context.setTimer("two", 50);
    } else {
      const { n2, n3, n4 } = this.attack;
      this.obey((n2 && n3) || (n3 && n4) || (n2 && n4) ? "attack" : "retreat");
    }
  }
}
