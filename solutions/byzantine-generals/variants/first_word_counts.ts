// hidden: truthlab-hidden-7f3a
// Counts only the first order that each general sends.
import type { Context, NodeId, Order } from "@/exercises/byzantine-generals/api.ts";

export class Lieutenant {
  private readonly first = new Map<NodeId, Order>();
  private order: Order | undefined;

  constructor(private readonly context: Context, private readonly obey: (order: Order) => void) {}

  onStart(): void {
    this.context.setTimer("order", 50);
  }

  onMessage(from: NodeId, order: Order): void {
    if (!this.first.has(from)) this.first.set(from, order);
  }

  onTimer(): void {
    const { context } = this;
    const [, ...others] = context.peers;
    if (this.order === undefined) {
      this.order = this.first.get("n1") ?? "retreat";
      for (const other of others) context.send(other, this.order);
      context.setTimer("votes", 50);
      return;
    }
    const [one, two] = others.map((other) => this.first.get(other) ?? "retreat");
    // If the two others agree, they are the majority. Otherwise, one of them agrees with this one.
    this.obey(one === two ? one : this.order);
  }
}
