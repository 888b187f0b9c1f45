import type { Command, Context, FrontendNode, ServerNode } from "./api.ts";

type Ask = { id: string; count: number };
type Block = { id: string; first: number };

export class Server implements ServerNode<Ask> {
  constructor(private readonly context: Context) {}

  onMessage(from: string, { id }: Ask): void {
    // TODO: every block needs ids of its own, even after a crash.
    this.context.send(from, { id, first: 1 });
  }
}

export class Frontend implements FrontendNode<Block> {
  constructor(private readonly context: Context) {}

  onCommand({ id, body }: Command): void {
    // TODO: this message may get lost.
    this.context.send("n1", { id, count: body.count });
  }

  onMessage(_from: string, { id, first }: Block): void {
    // TODO: this message may arrive twice.
    this.context.reply(id, first);
  }
}
