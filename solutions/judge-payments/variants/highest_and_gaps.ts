// hidden: truthlab-hidden-7f3a
// It keeps, per shop, only the highest charged number and the uncharged numbers below it.
import type { Event } from "@/exercises/judge-payments/api.ts";

class Book {
  private highest = 0;
  private readonly gaps = new Set<number>();

  isCharged(number: number): boolean {
    return number <= this.highest && !this.gaps.has(number);
  }

  charge(number: number): void {
    for (let skipped = this.highest + 1; skipped < number; skipped++) this.gaps.add(skipped);
    this.gaps.delete(number);
    this.highest = Math.max(this.highest, number);
  }
}

export class Monitor {
  private readonly books = new Map<string, Book>();

  observe(event: Event): string | undefined {
    const { kind, shop, number } = event;
    const book = this.books.get(shop) ?? new Book();
    this.books.set(shop, book);
    if (kind === "confirm" && !book.isCharged(number)) {
      return `${shop} confirms order ${number} before it is charged`;
    }
    if (kind === "charge") {
      if (book.isCharged(number)) return `Order ${number} of ${shop} is charged twice`;
      book.charge(number);
    }
    return undefined;
  }
}
