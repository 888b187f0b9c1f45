// hidden: truthlab-hidden-7f3a
// Waits 500 ms in each round, and so obeys at the last moment.
import type { Context, NodeId, Order } from "@/exercises/byzantine-generals/api.ts";

const ROUND_MS = 500;

export class Lieutenant {
  private order: Order = "retreat";
  private readonly attackers = new Set<NodeId>();

  constructor(private readonly context: Context, private readonly obey: (order: Order) => void) {}

  onStart(): void {
    this.context.setTimer("first", ROUND_MS);
  }

  onMessage(from: NodeId, order: Order): void {
    if (order === "attack") this.attackers.add(from);
    else this.attackers.delete(from);
  }

  onTimer(name: string): void {
    if (name === "first") {
      if (this.attackers.delete("n1")) this.order = "attack";
      this.context.peers.forEach((peer) => peer !== "n1" && this.context.send(peer, this.order));
      this.context.setTimer("second", ROUND_MS);
    } else {
      this.attackers.delete("n1");
      if (this.order === "attack") this.attackers.add(this.context.id);
      this.obey(this.attackers.size >= 2 ? "attack" : "retreat");
    }
  }
}
