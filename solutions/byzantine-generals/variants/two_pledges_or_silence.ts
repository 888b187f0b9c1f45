// hidden: truthlab-hidden-7f3a
// Lieutenants only ever say "attack": two pledges start the attack, and silence is retreat.
import type { Context, Order } from "@/exercises/byzantine-generals/api.ts";

const COMMANDER = "n1";
const LAST_PLEDGE_MS = 50;
const GIVE_UP_MS = 101;
const PLEDGES_NEEDED = 2;

export class Lieutenant {
  /** The lieutenants who say that the commander has ordered an attack. */
  private readonly pledges = new Set<string>();
  private hasObeyed = false;

  constructor(
    private readonly context: Context,
    private readonly obey: (order: Order) => void,
  ) {}

  onStart(): void {
    this.context.setTimer("give up", GIVE_UP_MS);
  }

  onMessage(from: string, order: Order): void {
    if (order === "retreat") return;
    if (from === COMMANDER) this.pledge();
    else this.pledges.add(from);
    if (this.pledges.size >= PLEDGES_NEEDED) this.obeyOnce("attack");
  }

  onTimer(): void {
    this.obeyOnce("retreat");
  }

  private pledge(): void {
    if (this.context.now() > LAST_PLEDGE_MS || this.pledges.has(this.context.id)) return;
    this.pledges.add(this.context.id);
    for (const peer of this.context.peers) {
      if (peer !== COMMANDER) this.context.send(peer, "attack");
    }
  }

  private obeyOnce(order: Order): void {
    if (this.hasObeyed) return;
    this.hasObeyed = true;
    this.obey(order);
  }
}
