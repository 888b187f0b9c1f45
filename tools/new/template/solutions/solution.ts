// hidden: truthlab-hidden-7f3a
import type { Command, Context } from "../exercises/api.ts";

type Ask = { id: string; count: number };
type Block = { id: string; first: number };

const RETRY_MS = 100;

export class Server {
  constructor(private readonly context: Context) {}

  onMessage(from: string, { id, count }: Ask): void {
    const first = this.context.load("next") as number | undefined ?? 1;
    this.context.save("next", first + count);
    this.context.send(from, { id, first });
  }
}

export class Frontend {
  /** The number of ids that each waiting command needs. */
  private readonly waiting = new Map<string, number>();

  constructor(private readonly context: Context) {}

  onCommand({ id, body }: Command): void {
    this.waiting.set(id, body.count);
    this.ask(id);
  }

  onTimer(id: string): void {
    if (this.waiting.has(id)) this.ask(id);
  }

  onMessage(_from: string, { id, first }: Block): void {
    if (this.waiting.delete(id)) this.context.reply(id, first);
  }

  private ask(id: string): void {
    this.context.send("n1", { id, count: this.waiting.get(id) });
    this.context.setTimer(id, RETRY_MS);
  }
}
