// hidden: truthlab-hidden-7f3a
// Shops never retry: the bank polls them, and charges what it has collected once per round.
import type { Command, Context, Order } from "@/exercises/retry-once/api.ts";

type ToShop =
  | { readonly type: "poll" }
  | { readonly type: "paid"; readonly number: string };

const ROUND_MS = 200;

export class Shop {
  constructor(private readonly context: Context) {}

  onCommand({ id, body }: Command): void {
    this.context.save("open", [...this.openClicks(), { id, body }]);
  }

  onMessage(bank: string, message: ToShop): void {
    const open = this.openClicks();
    if (message.type === "poll") {
      if (open.length > 0) this.context.send(bank, open.map((click) => click.body));
      return;
    }
    const paid = open.filter((click) => click.body.number === message.number);
    for (const { id } of paid) this.context.reply(id);
    this.context.save("open", open.filter((click) => !paid.includes(click)));
  }

  private openClicks(): Command[] {
    return (this.context.load("open") as Command[] | undefined) ?? [];
  }
}

export class Bank {
  private collected: { shop: string; order: Order }[] = [];

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.finishLastLine();
    this.poll();
  }

  onMessage(shop: string, orders: readonly Order[]): void {
    for (const order of orders) this.collected.push({ shop, order });
  }

  onTimer(): void {
    for (const { shop, order } of this.collected) {
      this.charge(order);
      this.context.send(shop, { type: "paid", number: order.number });
    }
    this.collected = [];
    this.poll();
  }

  private poll(): void {
    for (const shop of this.context.peers) this.context.send(shop, { type: "poll" });
    this.context.setTimer("round", ROUND_MS);
  }

  /** Finds or reserves the order's line. Each line has its own key on the disk. */
  private charge(order: Order): void {
    for (let line = 1;; line++) {
      const booked = this.context.load(`line ${line}`) as Order | undefined;
      if (booked !== undefined && booked.number !== order.number) continue;
      if (booked === undefined) {
        this.context.save(`line ${line}`, order);
        this.context.apply(line, order);
      }
      return;
    }
  }

  /** Charges the last line again, because a crash may have left it only reserved. */
  private finishLastLine(): void {
    let line = 0;
    while (this.context.load(`line ${line + 1}`) !== undefined) line++;
    if (line > 0) this.context.apply(line, this.context.load(`line ${line}`) as Order);
  }
}
