// hidden: truthlab-hidden-7f3a
// Lieutenants pass on only "attack", even a late one, and treat silence as a vote to retreat.
import type { Context, Order } from "@/exercises/byzantine-generals/api.ts";

const COMMANDER = "n1";
const CLOSE_MS = 200;
const DECIDE_MS = 300;

export class Lieutenant {
  /** The lieutenants that report an order to attack, including this one. */
  private readonly witnesses: string[] = [];
  private isListening = true;

  constructor(
    private readonly context: Context,
    private readonly obey: (order: Order) => void,
  ) {}

  onStart(): void {
    this.context.setTimer("close", CLOSE_MS);
    this.context.setTimer("decide", DECIDE_MS);
  }

  onMessage(from: string, order: Order): void {
    if (order !== "attack") return;
    const witness = from === COMMANDER ? this.context.id : from;
    if (this.witnesses.includes(witness)) return;
    if (from === COMMANDER) {
      if (!this.isListening) return;
      for (const peer of this.context.peers.slice(1)) this.context.send(peer, "attack");
    }
    this.witnesses.push(witness);
  }

  onTimer(name: string): void {
    if (name === "close") this.isListening = false;
    else this.obey(this.witnesses.length >= 2 ? "attack" : "retreat");
  }
}
