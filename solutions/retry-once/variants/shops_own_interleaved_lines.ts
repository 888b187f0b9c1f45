// hidden: truthlab-hidden-7f3a
// The bank saves nothing: each shop numbers its orders and owns every k-th line of the books.
import type { Context, Order } from "@/exercises/retry-once/api.ts";

interface Ticket {
  readonly serial: number;
  readonly commandId: string;
  readonly order: Order;
}

interface Outbox {
  nextSerial: number;
  tickets: Ticket[];
}

const BANK = "n1";
const RETRY_MS = 300;

export class Shop {
  private outbox: Outbox = { nextSerial: 0, tickets: [] };

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.outbox = (this.context.load("outbox") as Outbox | undefined) ?? this.outbox;
    this.sendOutbox();
  }

  onCommand({ id, body }: { id: string; body: Order }): void {
    const ticket = { serial: this.outbox.nextSerial++, commandId: id, order: body };
    this.outbox.tickets.push(ticket);
    this.context.save("outbox", this.outbox);
    this.context.send(BANK, [ticket]);
    if (this.outbox.tickets.length === 1) this.context.setTimer("retry", RETRY_MS);
  }

  onMessage(_bank: string, charged: number[]): void {
    const paid = this.outbox.tickets.filter((ticket) => charged.includes(ticket.serial));
    if (paid.length === 0) return;
    for (const ticket of paid) this.context.reply(ticket.commandId);
    this.outbox.tickets = this.outbox.tickets.filter((ticket) => !paid.includes(ticket));
    this.context.save("outbox", this.outbox);
  }

  onTimer(): void {
    this.sendOutbox();
  }

  private sendOutbox(): void {
    if (this.outbox.tickets.length === 0) return;
    this.context.send(BANK, this.outbox.tickets);
    this.context.setTimer("retry", RETRY_MS);
  }
}

export class Bank {
  constructor(private readonly context: Context) {}

  onMessage(shop: string, tickets: Ticket[]): void {
    for (const { serial, order } of tickets) this.context.apply(this.lineOf(shop, serial), order);
    this.context.send(shop, tickets.map((ticket) => ticket.serial));
  }

  private lineOf(shop: string, serial: number): number {
    const shops = this.context.peers;
    return serial * shops.length + shops.indexOf(shop) + 1;
  }
}
