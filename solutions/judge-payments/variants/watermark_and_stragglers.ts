// hidden: truthlab-hidden-7f3a
// For each shop, it keeps only the highest charged order and the gaps below it.
import type { Event } from "@/exercises/judge-payments/api.ts";

interface Book {
  highest: number;
  /** Orders below `highest` that the bank has not charged. */
  readonly gaps: Set<number>;
}

export class Monitor {
  private readonly books = new Map<string, Book>();

  observe({ kind, shop, number }: Event): string | undefined {
    const book = this.books.get(shop) ?? { highest: 0, gaps: new Set<number>() };
    this.books.set(shop, book);
    const isCharged = number <= book.highest && !book.gaps.has(number);
    if (kind === "confirm" && !isCharged) return `${shop} confirms unpaid order ${number}`;
    if (kind !== "charge") return undefined;
    if (isCharged) return `The bank charges order ${number} of ${shop} twice`;
    for (let skipped = book.highest + 1; skipped < number; skipped += 1) book.gaps.add(skipped);
    book.gaps.delete(number);
    book.highest = Math.max(book.highest, number);
    return undefined;
  }
}
