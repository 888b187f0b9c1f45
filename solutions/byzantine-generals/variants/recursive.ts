// hidden: truthlab-hidden-7f3a
// The algorithm OM(m) as the paper defines it, for any number of rounds. Here, m is 1.
import type { Context, NodeId, Order } from "@/exercises/byzantine-generals/api.ts";

/** In each round, a general sends what it received in the previous one. */
export class Lieutenant {
  private readonly rounds: Map<NodeId, Order>[] = [new Map(), new Map()];
  private round = 0;

  constructor(private readonly context: Context, private readonly obey: (order: Order) => void) {}

  onStart(): void {
    this.context.setTimer("round", 50);
  }

  onMessage(from: NodeId, order: Order): void {
    this.rounds[this.round]?.set(from, order);
  }

  onTimer(): void {
    this.round += 1;
    if (this.round === this.rounds.length) return this.obey(this.value(1, "n1"));
    for (const peer of this.context.peers) {
      if (peer !== "n1") this.context.send(peer, this.value(0, "n1"));
    }
    this.context.setTimer("round", 50);
  }

  /** Returns what the commander of OM(m) has ordered. */
  private value(m: number, commander: NodeId): Order {
    const round = this.rounds[commander === "n1" ? 0 : 1];
    const own = round.get(commander) ?? "retreat";
    if (m === 0) return own;
    const others = this.context.peers.filter((peer) => peer !== commander);
    const votes = [own, ...others.map((other) => this.value(m - 1, other))];
    const attacks = votes.filter((vote) => vote === "attack").length;
    return 2 * attacks > votes.length ? "attack" : "retreat";
  }
}
