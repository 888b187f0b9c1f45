// hidden: truthlab-hidden-7f3a
// Each shop sends its orders as a numbered stream, and the bank keeps one cursor per shop.
import type { Command, Context, Order } from "@/exercises/retry-once/api.ts";

/** A part of a shop's stream. `offset` is the number of orders that came before it. */
interface Segment {
  readonly offset: number;
  readonly orders: readonly Order[];
}

/** Confirms the first `charged` orders of a stream. */
interface Receipt {
  readonly charged: number;
}

interface Outbox {
  offset: number;
  readonly waiting: Command[];
}

interface Books {
  readonly cursors: Map<string, number>;
  /** The number of lines that were filled before the latest batch. */
  linesBefore: number;
  batch: readonly Order[];
}

const BANK = "n1";
const FLUSH_MS = 150;

export class Shop {
  private outbox: Outbox = { offset: 0, waiting: [] };

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.outbox = (this.context.load("outbox") as Outbox | undefined) ?? this.outbox;
    this.flush();
  }

  onCommand(command: Command): void {
    this.outbox.waiting.push(command);
    this.persist();
    if (this.outbox.waiting.length === 1) this.flush();
  }

  onMessage(_bank: string, { charged }: Receipt): void {
    if (charged <= this.outbox.offset) return;
    const paid = this.outbox.waiting.splice(0, charged - this.outbox.offset);
    for (const { id } of paid) this.context.reply(id);
    this.outbox.offset = charged;
    this.persist();
  }

  onTimer(): void {
    this.flush();
  }

  private flush(): void {
    const { offset, waiting } = this.outbox;
    if (waiting.length === 0) return;
    this.context.send(BANK, { offset, orders: waiting.map(({ body }) => body) });
    this.context.setTimer("flush", FLUSH_MS);
  }

  private persist(): void {
    this.context.save("outbox", this.outbox);
  }
}

export class Bank {
  private books: Books = { cursors: new Map(), linesBefore: 0, batch: [] };

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.books = (this.context.load("books") as Books | undefined) ?? this.books;
    this.chargeBatch();
  }

  onMessage(shop: string, { offset, orders }: Segment): void {
    const cursor = this.books.cursors.get(shop) ?? 0;
    const fresh = orders.slice(cursor - offset);
    const charged = cursor + fresh.length;
    if (fresh.length > 0) {
      this.books.cursors.set(shop, charged);
      this.books.linesBefore += this.books.batch.length;
      this.books.batch = fresh;
      this.context.save("books", this.books);
      this.chargeBatch();
    }
    this.context.send(shop, { charged });
  }

  private chargeBatch(): void {
    const { linesBefore, batch } = this.books;
    batch.forEach((order, index) => this.context.apply(linesBefore + index + 1, order));
  }
}
