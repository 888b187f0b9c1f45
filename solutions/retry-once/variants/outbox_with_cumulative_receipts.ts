// hidden: truthlab-hidden-7f3a
// Shops send their whole outbox, and a single number confirms everything up to a position.
import type { Context, Order } from "@/exercises/retry-once/api.ts";

interface Command {
  readonly id: string;
  readonly body: Order;
}

/** The unconfirmed clicks, and the number of confirmed clicks before them. */
interface Outbox {
  confirmed: number;
  clicks: Command[];
}

interface Batch {
  readonly orders: readonly Order[];
  /** Position of the last order among all clicks at this shop. */
  readonly end: number;
}

const BANK = "n1";
const RETRY_MS = 250;

export class Shop {
  private outbox: Outbox = { confirmed: 0, clicks: [] };

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.outbox = (this.context.load("outbox") as Outbox | undefined) ?? this.outbox;
    this.sendOutbox();
  }

  onCommand({ id, body }: Command): void {
    this.outbox.clicks.push({ id, body });
    this.context.save("outbox", this.outbox);
    this.sendOutbox();
  }

  onMessage(_bank: string, end: number): void {
    if (end <= this.outbox.confirmed) return;
    const paid = this.outbox.clicks.splice(0, end - this.outbox.confirmed);
    for (const { id } of paid) this.context.reply(id);
    this.outbox.confirmed += paid.length;
    this.context.save("outbox", this.outbox);
  }

  onTimer(): void {
    this.sendOutbox();
  }

  private sendOutbox(): void {
    const { confirmed, clicks } = this.outbox;
    if (clicks.length === 0) return;
    const orders = clicks.map((click) => click.body);
    this.context.send(BANK, { orders, end: confirmed + orders.length });
    this.context.setTimer("retry", RETRY_MS);
  }
}

export class Bank {
  private books: Order[] = [];

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.books = (this.context.load("books") as Order[] | undefined) ?? [];
    this.chargeAfter(0);
  }

  onMessage(shop: string, { orders, end }: Batch): void {
    const lastLine = this.books.length;
    for (const order of orders) {
      if (!this.isBooked(order)) this.books.push(order);
    }
    if (this.books.length > lastLine) this.context.save("books", this.books);
    this.chargeAfter(lastLine);
    this.context.send(shop, end);
  }

  private isBooked({ number }: Order): boolean {
    return this.books.some((order) => order.number === number);
  }

  private chargeAfter(line: number): void {
    this.books.slice(line).forEach((order, offset) => {
      this.context.apply(line + offset + 1, order);
    });
  }
}
