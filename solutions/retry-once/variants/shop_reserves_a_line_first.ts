// hidden: truthlab-hidden-7f3a
// The bank remembers no orders: it hands out empty lines, and the shop picks one per order.
import type { Command, Context, Order } from "@/exercises/retry-once/api.ts";

type ToBank =
  | { readonly type: "reserve"; readonly id: string }
  | { readonly type: "charge"; readonly id: string; readonly line: number; readonly order: Order };

type ToShop =
  | { readonly type: "reserved"; readonly id: string; readonly line: number }
  | { readonly type: "charged"; readonly id: string };

interface Payment {
  readonly order: Order;
  line?: number;
}

const BANK = "n1";
const RETRY_MS = 200;
const BLOCK_SIZE = 32;

export class Shop {
  private payments = new Map<string, Payment>();

  constructor(private readonly context: Context) {}

  onStart(): void {
    const saved = this.context.load("payments") as Map<string, Payment> | undefined;
    this.payments = saved ?? new Map();
    for (const [id, payment] of this.payments) this.ask(id, payment);
  }

  onCommand({ id, body }: Command): void {
    if (this.payments.has(id)) return;
    const payment: Payment = { order: body };
    this.payments.set(id, payment);
    this.context.save("payments", this.payments);
    this.ask(id, payment);
  }

  onMessage(_bank: string, message: ToShop): void {
    const payment = this.payments.get(message.id);
    if (payment === undefined) return;
    if (message.type === "charged") {
      this.context.reply(message.id);
      this.payments.delete(message.id);
      this.context.save("payments", this.payments);
    } else if (payment.line === undefined) {
      // The first offer wins. The lines of later offers stay empty.
      payment.line = message.line;
      this.context.save("payments", this.payments);
      this.ask(message.id, payment);
    }
  }

  onTimer(id: string): void {
    const payment = this.payments.get(id);
    if (payment !== undefined) this.ask(id, payment);
  }

  private ask(id: string, { order, line }: Payment): void {
    const request: ToBank = line === undefined
      ? { type: "reserve", id }
      : { type: "charge", id, line, order };
    this.context.send(BANK, request);
    this.context.setTimer(id, RETRY_MS);
  }
}

export class Bank {
  private nextLine = 1;
  /** Lines are set aside in blocks, so that most reservations need no disk write. */
  private blockEnd = 0;

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.blockEnd = (this.context.load("blockEnd") as number | undefined) ?? 0;
    this.nextLine = this.blockEnd + 1;
  }

  onMessage(shop: string, request: ToBank): void {
    const { id } = request;
    if (request.type === "reserve") {
      this.context.send(shop, { type: "reserved", id, line: this.takeLine() });
    } else {
      this.context.apply(request.line, request.order);
      this.context.send(shop, { type: "charged", id });
    }
  }

  private takeLine(): number {
    if (this.nextLine > this.blockEnd) {
      this.blockEnd += BLOCK_SIZE;
      this.context.save("blockEnd", this.blockEnd);
    }
    return this.nextLine++;
  }
}
