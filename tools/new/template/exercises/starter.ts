import type { Command, Context, NodeId } from "./api.ts";

export class Counter {
  private count = 0;

  constructor(private readonly context: Context) {}

  onCommand({ id, body }: Command): void {
    // TODO: the other nodes have visitors, too.
    if (body.op === "add") this.count += body.amount;
    this.context.reply(id, body.op === "add" ? "ok" : this.count);
  }

  onMessage(_from: NodeId, _message: unknown): void {}
}
