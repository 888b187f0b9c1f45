// hidden: truthlab-hidden-7f3a
// Adds up orders as 1 and -1. If a general sends both, that counts as "retreat".
import type { Context, NodeId, Order } from "@/exercises/byzantine-generals/api.ts";

const VALUES = { attack: 1, retreat: -1 } as const;

export class Lieutenant {
  private said: Record<NodeId, Set<number>> = {};
  private own = 0;

  constructor(private readonly context: Context, private readonly obey: (order: Order) => void) {}

  onStart(): void {
    this.context.setTimer("a", 55);
  }

  onMessage(from: NodeId, order: Order): void {
    (this.said[from] ??= new Set()).add(VALUES[order]);
  }

  onTimer(name: string): void {
    const vote = (id: NodeId) => [...this.said[id] ?? []].reduce((sum, value) => sum + value, 0);
    const others = this.context.peers.filter((id) => id !== "n1");
    if (name === "a") {
      this.own = vote("n1") || -1;
      for (const id of others) this.context.send(id, this.own > 0 ? "attack" : "retreat");
      this.context.setTimer("b", 55);
    } else {
      const sum = others.reduce((all, id) => all + (vote(id) || -1), this.own);
      this.obey(sum > 0 ? "attack" : "retreat");
    }
  }
}
