// hidden: truthlab-hidden-7f3a
// A lieutenant only writes messages into a diary, and reads it in two slow rounds.
import type { Context, Order } from "@/exercises/byzantine-generals/api.ts";

interface Entry {
  readonly from: string;
  readonly order: Order;
}

const COMMANDER = "n1";
const RELAY_AT_MS = 400;
const DECIDE_AT_MS = 800;

export class Lieutenant {
  private readonly diary: Entry[] = [];
  private relayed: Order = "attack";

  constructor(
    private readonly context: Context,
    private readonly obey: (order: Order) => void,
  ) {}

  onStart(): void {
    this.context.setTimer("relay", RELAY_AT_MS);
    this.context.setTimer("decide", DECIDE_AT_MS);
  }

  onMessage(from: string, order: Order): void {
    this.diary.push({ from, order });
  }

  onTimer(name: string): void {
    const colleagues = this.context.peers.filter((peer) => peer !== COMMANDER);
    if (name === "relay") {
      this.relayed = this.wordOf(COMMANDER);
      for (const colleague of colleagues) this.context.send(colleague, this.relayed);
      return;
    }
    const votes = [this.relayed, ...colleagues.map((colleague) => this.wordOf(colleague))];
    const retreats = votes.filter((vote) => vote === "retreat").length;
    this.obey(retreats >= 2 ? "retreat" : "attack");
  }

  /** Returns the general's latest order. Silence counts as an attack. */
  private wordOf(general: string): Order {
    return this.diary.filter(({ from }) => from === general).pop()?.order ?? "attack";
  }
}
