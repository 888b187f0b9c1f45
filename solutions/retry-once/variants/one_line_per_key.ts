// hidden: truthlab-hidden-7f3a
// The bank saves each line under a key of its own, and the shop each order under its number.
import type { Command, Context, NodeId, Order } from "@/exercises/retry-once/api.ts";

interface Task extends Command {
  readonly isDone: boolean;
}

export class Shop {
  private count = 0;

  constructor(private readonly context: Context) {}

  onStart(): void {
    while (this.task(this.count + 1) !== undefined) this.attempt(++this.count);
  }

  onCommand({ id, body }: Command): void {
    this.context.save(`task ${this.count + 1}`, { id, body, isDone: false });
    this.attempt(++this.count);
  }

  onMessage(_from: NodeId, index: number): void {
    const task = this.task(index);
    if (task === undefined || task.isDone) return;
    this.context.reply(task.id);
    this.context.save(`task ${index}`, { ...task, isDone: true });
    this.context.clearTimer(String(index));
  }

  onTimer(name: string): void {
    this.attempt(Number(name));
  }

  private attempt(index: number): void {
    const task = this.task(index)!;
    if (task.isDone) return;
    this.context.send("n1", { index, order: task.body });
    this.context.setTimer(String(index), 130);
  }

  private task(index: number): Task | undefined {
    return this.context.load(`task ${index}`) as Task | undefined;
  }
}

interface Request {
  readonly index: number;
  readonly order: Order;
}

export class Bank {
  private readonly lines: string[] = [];

  constructor(private readonly context: Context) {}

  onStart(): void {
    for (let line = 1;; line++) {
      const order = this.context.load(`line ${line}`) as Order | undefined;
      if (order === undefined) break;
      this.lines.push(order.number);
      this.context.apply(line, order);
    }
  }

  onMessage(shop: NodeId, { index, order }: Request): void {
    if (!this.lines.includes(order.number)) {
      const line = this.lines.push(order.number);
      this.context.save(`line ${line}`, order);
      this.context.apply(line, order);
    }
    this.context.send(shop, index);
  }
}
