// hidden: truthlab-hidden-7f3a
// The shop asks whether the bank has charged an order, and sends the payment only if it has not.
import type { Command, Context, NodeId, Order } from "@/exercises/retry-once/api.ts";

type Message = { readonly status: "unknown" | "charged"; readonly number: string };

export class Shop {
  private readonly commands: Command[] = [];
  private readonly told: string[] = [];

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.commands.push(...(this.context.load("commands") ?? []) as Command[]);
    this.told.push(...(this.context.load("told") ?? []) as string[]);
    this.onTimer();
  }

  onCommand(command: Command): void {
    this.commands.push(command);
    this.context.save("commands", this.commands);
    this.context.send("n1", { kind: "status", order: command.body });
  }

  onTimer(): void {
    for (const { id, body } of this.commands) {
      if (!this.told.includes(id)) this.context.send("n1", { kind: "status", order: body });
    }
    this.context.setTimer("poll", 100);
  }

  onMessage(_from: NodeId, { status, number }: Message): void {
    const command = this.commands.find(({ body }) => body.number === number);
    if (command === undefined || this.told.includes(command.id)) return;
    if (status === "unknown") {
      this.context.send("n1", { kind: "charge", order: command.body });
      return;
    }
    this.context.reply(command.id);
    this.told.push(command.id);
    this.context.save("told", this.told);
  }
}

interface Request {
  readonly kind: "status" | "charge";
  readonly order: Order;
}

export class Bank {
  private books: Record<string, Order & { readonly line: number }> = {};

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.books = (this.context.load("books") ?? {}) as typeof this.books;
    const lines = Object.values(this.books).sort((one, other) => one.line - other.line);
    for (const { line, number, cents } of lines) this.context.apply(line, { number, cents });
  }

  onMessage(shop: NodeId, { kind, order }: Request): void {
    const isNew = this.books[order.number] === undefined;
    if (kind === "charge" && isNew) {
      const line = Object.keys(this.books).length + 1;
      this.books[order.number] = { ...order, line };
      this.context.save("books", this.books);
      this.context.apply(line, order);
    }
    const status = kind === "status" && isNew ? "unknown" : "charged";
    this.context.send(shop, { status, number: order.number });
  }
}
