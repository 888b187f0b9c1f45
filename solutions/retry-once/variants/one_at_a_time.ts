// hidden: truthlab-hidden-7f3a
// Each shop numbers its requests and sends them one after another, so the bank only has to remember
// the last number of each shop.
import type { Command, Context, NodeId, Order } from "@/exercises/retry-once/api.ts";

interface Queue {
  /** Number of the first order in the queue. */
  readonly first: number;
  readonly commands: readonly Command[];
}

export class Shop {
  private queue: Queue = { first: 1, commands: [] };

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.queue = (this.context.load("queue") as Queue | undefined) ?? this.queue;
    this.onTimer();
  }

  onCommand(command: Command): void {
    const { first, commands } = this.queue;
    this.keep({ first, commands: [...commands, command] });
    if (commands.length === 0) this.onTimer();
  }

  onTimer(): void {
    const { first, commands } = this.queue;
    if (commands.length === 0) return;
    this.context.send("n1", { count: first, order: commands[0].body });
    this.context.setTimer("again", 80);
  }

  onMessage(_from: NodeId, count: number): void {
    const { first, commands } = this.queue;
    if (count !== first || commands.length === 0) return;
    this.context.reply(commands[0].id);
    this.keep({ first: first + 1, commands: commands.slice(1) });
    this.onTimer();
  }

  private keep(queue: Queue): void {
    this.queue = queue;
    this.context.save("queue", queue);
  }
}

interface Ledger {
  readonly lines: number;
  readonly last: Order | null;
  readonly counts: Readonly<Record<NodeId, number>>;
}

export class Bank {
  private ledger: Ledger = { lines: 0, last: null, counts: {} };

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.ledger = (this.context.load("ledger") as Ledger | undefined) ?? this.ledger;
    const { lines, last } = this.ledger;
    if (last !== null) this.context.apply(lines, last);
  }

  onMessage(shop: NodeId, { count, order }: { count: number; order: Order }): void {
    const { lines, counts } = this.ledger;
    const known = counts[shop] ?? 0;
    if (count === known + 1) {
      this.ledger = { lines: lines + 1, last: order, counts: { ...counts, [shop]: count } };
      this.context.save("ledger", this.ledger);
      this.context.apply(lines + 1, order);
    }
    if (count <= known + 1) this.context.send(shop, count);
  }
}
