// hidden: truthlab-hidden-7f3a
// Each shop streams its orders like TCP, and the bank keeps only one counter per shop.
import type { Context, Order } from "@/exercises/retry-once/api.ts";

interface Command {
  readonly id: string;
  readonly body: Order;
}

/** All unconfirmed orders of a shop. `offset` is the number of orders before them. */
interface Segment {
  readonly offset: number;
  readonly orders: readonly Order[];
}

/** Says how many orders of this shop the bank has charged in total. */
interface Receipt {
  readonly charged: number;
}

interface Outbox {
  offset: number;
  readonly commands: Command[];
}

interface Books {
  lines: number;
  readonly chargedByShop: Map<string, number>;
  /** The orders in the last lines, which a crash may have left unwritten. */
  lastBatch: readonly Order[];
}

const BANK = "n1";
const RETRY_MS = 200;

export class Shop {
  private outbox: Outbox = { offset: 0, commands: [] };

  constructor(private readonly context: Context) {}

  onStart(): void {
    const saved = this.context.load("outbox") as Outbox | undefined;
    if (saved !== undefined) this.outbox = saved;
    this.transmit();
  }

  onCommand({ id, body }: Command): void {
    this.outbox.commands.push({ id, body });
    this.context.save("outbox", this.outbox);
    if (this.outbox.commands.length === 1) this.transmit();
  }

  onMessage(_bank: string, { charged }: Receipt): void {
    const newlyCharged = charged - this.outbox.offset;
    if (newlyCharged <= 0) return;
    for (const { id } of this.outbox.commands.splice(0, newlyCharged)) this.context.reply(id);
    this.outbox.offset = charged;
    this.context.save("outbox", this.outbox);
    this.transmit();
  }

  onTimer(): void {
    this.transmit();
  }

  private transmit(): void {
    const { offset, commands } = this.outbox;
    if (commands.length === 0) return;
    this.context.send(BANK, { offset, orders: commands.map(({ body }) => body) });
    this.context.setTimer("retry", RETRY_MS);
  }
}

export class Bank {
  private books: Books = { lines: 0, chargedByShop: new Map(), lastBatch: [] };

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.books = (this.context.load("books") as Books | undefined) ?? this.books;
    this.chargeLastBatch();
  }

  onMessage(shop: string, { offset, orders }: Segment): void {
    const known = this.books.chargedByShop.get(shop) ?? 0;
    const fresh = orders.slice(known - offset);
    const charged = known + fresh.length;
    if (fresh.length > 0) {
      this.books.lines += fresh.length;
      this.books.chargedByShop.set(shop, charged);
      this.books.lastBatch = fresh;
      this.context.save("books", this.books);
      this.chargeLastBatch();
    }
    this.context.send(shop, { charged });
  }

  private chargeLastBatch(): void {
    const { lines, lastBatch } = this.books;
    const firstLine = lines - lastBatch.length + 1;
    lastBatch.forEach((order, index) => this.context.apply(firstLine + index, order));
  }
}
