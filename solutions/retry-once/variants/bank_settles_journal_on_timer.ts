// hidden: truthlab-hidden-7f3a
// The bank only journals requests, then charges and confirms them in batches on a timer.
import type { Context, Order } from "@/exercises/retry-once/api.ts";

interface Payment {
  readonly commandId: string;
  readonly order: Order;
}

interface Entry {
  readonly line: number;
  readonly order: Order;
}

const BANK = "n1";
const FIRST_RETRY_MS = 200;
const MAX_RETRY_MS = 900;
const BATCH_MS = 40;

export class Shop {
  private unpaid = new Map<string, Payment>();
  private readonly attempts = new Map<string, number>();

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.unpaid = (this.context.load("unpaid") as Map<string, Payment> | undefined) ?? new Map();
    for (const number of this.unpaid.keys()) this.ask(number);
  }

  onCommand({ id, body }: { id: string; body: Order }): void {
    this.unpaid.set(body.number, { commandId: id, order: body });
    this.context.save("unpaid", this.unpaid);
    this.ask(body.number);
  }

  onMessage(_bank: string, number: string): void {
    const payment = this.unpaid.get(number);
    if (payment === undefined) return;
    this.context.reply(payment.commandId);
    this.unpaid.delete(number);
    this.attempts.delete(number);
    this.context.save("unpaid", this.unpaid);
    this.context.clearTimer(number);
  }

  onTimer(number: string): void {
    this.ask(number);
  }

  private ask(number: string): void {
    const payment = this.unpaid.get(number);
    if (payment === undefined) return;
    const attempt = this.attempts.get(number) ?? 0;
    this.attempts.set(number, attempt + 1);
    this.context.send(BANK, payment.order);
    this.context.setTimer(number, Math.min(FIRST_RETRY_MS * (attempt + 1), MAX_RETRY_MS));
  }
}

export class Bank {
  /** Requests of the next batch, by order number. The shops repeat them after a crash. */
  private readonly batch = new Map<string, { shop: string; entry: Entry }>();

  constructor(private readonly context: Context) {}

  onMessage(shop: string, order: Order): void {
    const key = `journal/${order.number}`;
    let entry = this.context.load(key) as Entry | undefined;
    if (entry === undefined) {
      entry = { line: this.reserveLine(), order };
      this.context.save(key, entry);
    }
    if (this.batch.size === 0) this.context.setTimer("settle", BATCH_MS);
    this.batch.set(order.number, { shop, entry });
  }

  onTimer(): void {
    for (const { entry } of this.batch.values()) this.context.apply(entry.line, entry.order);
    for (const [number, { shop }] of this.batch) this.context.send(shop, number);
    this.batch.clear();
  }

  /** Returns an unused line. A crash right after this call leaves the line empty. */
  private reserveLine(): number {
    const line = ((this.context.load("lastLine") as number | undefined) ?? 0) + 1;
    this.context.save("lastLine", line);
    return line;
  }
}
