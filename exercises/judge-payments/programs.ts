import type { Command, Context, Node, NodeId } from "@/engine/mod.ts";

const RETRY_MS = 100;

export const BANK_ID = "n1";

/** A customer's order. Its shop and its number together identify it. */
export interface Order {
  readonly shop: NodeId;
  readonly number: number;
  readonly cents: number;
}

/** A request to charge an order, or the answer to it. */
export interface Message {
  readonly type: "request" | "answer";
  readonly order: Order;
}

/** A shop, which sends each order to the bank again and again until it gets an answer. */
export class Shop implements Node {
  private open: readonly Order[];

  constructor(protected readonly context: Context) {
    this.open = (context.load("open") ?? []) as readonly Order[];
  }

  onStart(): void {
    this.sendRequests();
  }

  onTimer(): void {
    this.sendRequests();
  }

  onCommand({ body }: Command): void {
    const placedOrder: Omit<Order, "shop"> = body;
    this.save([...this.open, { shop: this.context.id, ...placedOrder }]);
    this.sendRequests();
  }

  onMessage(_bank: NodeId, { order }: Message): void {
    const remaining = this.open.filter(({ number }) => number !== order.number);
    if (remaining.length === this.open.length) return;
    this.save(remaining);
    this.confirm(order);
  }

  protected confirm(order: Order): void {
    this.context.note("confirms", order);
  }

  private save(open: readonly Order[]): void {
    this.open = open;
    this.context.save("open", open);
  }

  private sendRequests(): void {
    for (const order of this.open) this.context.send(BANK_ID, { type: "request", order });
    if (this.open.length > 0) this.context.setTimer("retry", RETRY_MS);
  }
}

/**
 * A bank, which charges each order once. Banks with a mistake override one of the protected
 * methods.
 */
export class Bank implements Node {
  protected charged: readonly Order[];

  constructor(protected readonly context: Context) {
    this.charged = this.load();
  }

  onMessage(shop: NodeId, { order }: Message): void {
    if (!this.charged.some((known) => this.isSameOrder(known, order))) this.charge(order);
    this.context.send(shop, { type: "answer", order });
  }

  protected load(): readonly Order[] {
    return (this.context.load("charged") ?? []) as readonly Order[];
  }

  protected isSameOrder(one: Order, other: Order): boolean {
    return one.shop === other.shop && one.number === other.number;
  }

  protected charge(order: Order): void {
    this.charged = [...this.charged, order];
    this.context.save("charged", this.charged);
    this.context.note("charges", order);
  }
}

/** A bank with a mistake: it charges an order again if the shop repeats its request. */
export class ForgetfulBank extends Bank {
  protected override isSameOrder(): boolean {
    return false;
  }
}

/** A shop with a mistake: it confirms an order to the customer before the bank has charged it. */
export class HastyShop extends Shop {
  override onCommand(command: Command): void {
    const placedOrder: Omit<Order, "shop"> = command.body;
    this.context.note("confirms", { shop: this.context.id, ...placedOrder });
    super.onCommand(command);
  }

  protected override confirm(): void {}
}
