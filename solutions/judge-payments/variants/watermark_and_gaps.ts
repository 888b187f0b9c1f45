// hidden: truthlab-hidden-7f3a
// Each shop has a watermark up to which all orders are charged, and a set for charges above it.
import type { Event } from "@/exercises/judge-payments/api.ts";

class Ledger {
  private watermark = 0;
  private readonly above = new Set<number>();

  isCharged(order: number): boolean {
    return order <= this.watermark || this.above.has(order);
  }

  charge(order: number): void {
    this.above.add(order);
    while (this.above.delete(this.watermark + 1)) this.watermark += 1;
  }
}

export class Monitor {
  private readonly ledgers = new Map<string, Ledger>();

  observe({ kind, shop, number }: Event): string | undefined {
    const ledger = this.ledgers.get(shop) ?? new Ledger();
    this.ledgers.set(shop, ledger);
    if (kind === "confirm" && !ledger.isCharged(number)) {
      return `${shop} confirms order ${number} before the bank has charged it`;
    }
    if (kind === "charge") {
      if (ledger.isCharged(number)) return `The bank charges order ${number} of ${shop} twice`;
      ledger.charge(number);
    }
    return undefined;
  }
}
