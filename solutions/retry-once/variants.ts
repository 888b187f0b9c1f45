// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  reserves_lines: {
    why:
      `The bank reserves a line for each order, and writes it at every request. After a crash, a reserved
line stays empty until the shop asks again, so the lines are not filled in order.`,
    edits: [
      [
        `  /** All orders that were charged. */
  private charged: readonly Order[] = [];

`,
        "",
      ],
      [
        `  onStart(): void {
    this.charged = (this.context.load("charged") ?? []) as Order[];
    // The last one may have been saved, but not written into the books.
    this.charged.forEach((order, index) => this.context.apply(index + 1, order));
  }

`,
        "",
      ],
      [
        `    if (!this.charged.some(({ number }) => number === order.number)) {
      this.charged = [...this.charged, order];
      this.context.save("charged", this.charged);
      this.context.apply(this.charged.length, order);`,
        `    const numbers = (this.context.load("numbers") ?? []) as string[];
    if (!numbers.includes(order.number)) {
      numbers.push(order.number);
      this.context.save("numbers", numbers);`,
      ],
      [
        "// Answer even if the order was charged before: the shop may have missed the first answer.",
        "this.context.apply(numbers.indexOf(order.number) + 1, order);",
      ],
    ],
  },
} satisfies Variants;
