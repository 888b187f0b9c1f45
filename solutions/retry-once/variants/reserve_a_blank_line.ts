// hidden: truthlab-hidden-7f3a
// A shop first reserves a blank line in the books, so the bank needs no record of any order.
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
const RETRY_MS = 250;
const LINES_PER_PAGE = 20;

export class Shop {
  private payments = new Map<string, Payment>();

  constructor(private readonly context: Context) {}

  onStart(): void {
    const saved = this.context.load("payments") as Map<string, Payment> | undefined;
    this.payments = saved ?? new Map();
    this.onTimer();
  }

  onCommand({ id, body }: Command): void {
    const payment: Payment = { order: body };
    this.payments.set(id, payment);
    this.persist();
    this.ask(id, payment);
    if (this.payments.size === 1) this.context.setTimer("retry", RETRY_MS);
  }

  onMessage(_bank: string, message: ToShop): void {
    const payment = this.payments.get(message.id);
    if (payment === undefined) return;
    if (message.type === "charged") {
      this.context.reply(message.id);
      this.payments.delete(message.id);
      this.persist();
    } else if (payment.line === undefined) {
      payment.line = message.line;
      this.persist();
      this.ask(message.id, payment);
    }
  }

  onTimer(): void {
    for (const [id, payment] of this.payments) this.ask(id, payment);
    if (this.payments.size > 0) this.context.setTimer("retry", RETRY_MS);
  }

  private ask(id: string, { order, line }: Payment): void {
    const request: ToBank = line === undefined
      ? { type: "reserve", id }
      : { type: "charge", id, line, order };
    this.context.send(BANK, request);
  }

  private persist(): void {
    this.context.save("payments", this.payments);
  }
}

/** Saves only once per page of lines. After a restart, the rest of the page stays empty. */
export class Bank {
  private lastLine = 0;
  private endOfPage = 0;

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.endOfPage = (this.context.load("endOfPage") as number | undefined) ?? 0;
    this.lastLine = this.endOfPage;
  }

  onMessage(shop: string, request: ToBank): void {
    if (request.type === "reserve") {
      this.context.send(shop, { type: "reserved", id: request.id, line: this.blankLine() });
    } else {
      this.context.apply(request.line, request.order);
      this.context.send(shop, { type: "charged", id: request.id });
    }
  }

  private blankLine(): number {
    this.lastLine += 1;
    if (this.lastLine > this.endOfPage) {
      this.endOfPage += LINES_PER_PAGE;
      this.context.save("endOfPage", this.endOfPage);
    }
    return this.lastLine;
  }
}
