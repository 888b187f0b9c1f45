// hidden: truthlab-hidden-7f3a
// For each shop it keeps a mark below which all is charged, and the charges above it.
import type { Event } from "@/exercises/judge-payments/api.ts";

class Charges {
  /** All orders from 1 to this number are charged. */
  private mark = 0;
  private readonly above = new Set<number>();

  has(number: number): boolean {
    return number <= this.mark || this.above.has(number);
  }

  add(number: number): void {
    this.above.add(number);
    while (this.above.delete(this.mark + 1)) this.mark += 1;
  }
}

export class Monitor {
  private readonly shops = new Map<string, Charges>();

  observe({ kind, shop, number }: Event): string | undefined {
    const charges = this.shops.get(shop) ?? new Charges();
    this.shops.set(shop, charges);
    if (kind === "confirm" && !charges.has(number)) {
      return `${shop} confirms order ${number} before it is charged`;
    }
    if (kind !== "charge") return undefined;
    if (charges.has(number)) return `Order ${number} of ${shop} is charged twice`;
    charges.add(number);
    return undefined;
  }
}
