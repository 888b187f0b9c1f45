// hidden: truthlab-hidden-7f3a
// The bank collects requests and charges them together every 50 ms, with one write to its disk.
import type { Command, Context, NodeId, Order } from "@/exercises/retry-once/api.ts";

export class Shop {
  private open = new Map<string, Command>();

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.open = (this.context.load("open") ?? new Map()) as Map<string, Command>;
    this.context.setTimer("ask", 1);
  }

  onCommand(command: Command): void {
    this.open.set(command.body.number, command);
    this.context.save("open", this.open);
  }

  onTimer(): void {
    if (this.open.size > 0) {
      this.context.send("n1", [...this.open.values()].map(({ body }) => body));
    }
    this.context.setTimer("ask", 60);
  }

  onMessage(_from: NodeId, paid: readonly string[]): void {
    for (const number of paid) {
      const command = this.open.get(number);
      if (command !== undefined) this.context.reply(command.id);
      this.open.delete(number);
    }
    this.context.save("open", this.open);
  }
}

export class Bank {
  private books = new Map<string, Order>();
  private waiting: (readonly [NodeId, readonly Order[]])[] = [];

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.books = (this.context.load("books") ?? new Map()) as Map<string, Order>;
    let line = 0;
    for (const order of this.books.values()) this.context.apply(++line, order);
    this.context.setTimer("night", 50);
  }

  onMessage(shop: NodeId, orders: readonly Order[]): void {
    this.waiting.push([shop, orders]);
  }

  onTimer(): void {
    const before = this.books.size;
    for (const [, orders] of this.waiting) {
      for (const order of orders) {
        if (!this.books.has(order.number)) this.books.set(order.number, order);
      }
    }
    if (this.books.size > before) this.context.save("books", this.books);
    [...this.books.values()].forEach((order, index) => {
      if (index >= before) this.context.apply(index + 1, order);
    });
    for (const [shop, orders] of this.waiting) {
      this.context.send(shop, orders.map(({ number }) => number));
    }
    this.waiting = [];
    this.context.setTimer("night", 50);
  }
}
