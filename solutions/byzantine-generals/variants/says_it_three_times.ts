// hidden: truthlab-hidden-7f3a
// Sends its vote three times, 20 ms apart, and counts the last vote that each general sends.
import type { Context, NodeId, Order } from "@/exercises/byzantine-generals/api.ts";

export class Lieutenant {
  private order: Order | undefined;
  private said: readonly (readonly [NodeId, Order])[] = [];

  constructor(private readonly context: Context, private readonly obey: (order: Order) => void) {}

  onStart(): void {
    this.context.setTimer("50", 50);
  }

  onMessage(from: NodeId, order: Order): void {
    this.said = [...this.said, [from, order]];
  }

  onTimer(time: string): void {
    this.order ??= this.last("n1");
    const lieutenants = this.context.peers.filter((peer) => peer !== "n1");
    if (time === "110") {
      const votes = [this.order, ...lieutenants.map((peer) => this.last(peer))];
      return this.obey(votes.sort()[1]);
    }
    const [first, second] = lieutenants;
    this.context.send(first, this.order);
    this.context.send(second, this.order);
    this.context.setTimer(`${Number(time) + 20}`, 20);
  }

  private last(id: NodeId): Order {
    return this.said.findLast(([from]) => from === id)?.[1] ?? "retreat";
  }
}
