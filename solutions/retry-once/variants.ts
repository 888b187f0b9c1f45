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
  slow_shop_and_scattered_lines: {
    why: "The shop retries just in time and confirms twice. The bank fills its lines backward.",
    edits: [
      ["RETRY_MS = 100", "RETRY_MS = 2_900"],
      [
        "this.context.reply(paid.id);",
        "this.context.reply(paid.id);\n    this.context.reply(paid.id);",
      ],
      ["apply(index + 1,", "apply(2 ** 53 - 1_000 * (index + 1),"],
      ["apply(this.charged.length,", "apply(2 ** 53 - 1_000 * this.charged.length,"],
    ],
  },
} satisfies Variants;
