// hidden: truthlab-hidden-7f3a
// A lieutenant has no deadline: it obeys as soon as two of the three reports agree.
import type { Context, Order } from "@/exercises/byzantine-generals/api.ts";

const COMMANDER = "n1";
const SILENCE_MS = 60;

export class Lieutenant {
  /** The first report of each lieutenant, including this one. */
  private readonly reports = new Map<string, Order>();
  private hasObeyed = false;

  constructor(
    private readonly context: Context,
    private readonly obey: (order: Order) => void,
  ) {}

  onStart(): void {
    this.context.setTimer("silence", SILENCE_MS);
  }

  onMessage(from: string, order: Order): void {
    if (from === COMMANDER) this.report(order);
    else this.record(from, order);
  }

  onTimer(): void {
    this.report("retreat");
  }

  private report(order: Order): void {
    if (this.reports.has(this.context.id)) return;
    for (const peer of this.context.peers) {
      if (peer !== COMMANDER) this.context.send(peer, order);
    }
    this.record(this.context.id, order);
  }

  private record(lieutenant: string, order: Order): void {
    if (this.reports.has(lieutenant)) return;
    this.reports.set(lieutenant, order);
    const matching = [...this.reports.values()].filter((report) => report === order);
    if (matching.length >= 2) this.decide(order);
  }

  private decide(order: Order): void {
    if (this.hasObeyed) return;
    this.hasObeyed = true;
    this.obey(order);
  }
}
