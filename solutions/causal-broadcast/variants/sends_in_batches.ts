// hidden: truthlab-hidden-7f3a
import type { Command, Context, NodeId, Post } from "@/exercises/causal-broadcast/api.ts";

// Collects posts for 10 ms and sends them together. Even their author delivers them only then.
interface Batch {
  readonly number: number;
  readonly posts: readonly Post[];
  readonly batches: Readonly<Record<NodeId, number>>;
}

export class CausalBroadcast {
  private outbox: Post[] = [];
  private readonly batches: Record<NodeId, number> = {};
  private readonly held: [NodeId, Batch][] = [];
  private place = 0;

  constructor(private readonly context: Context) {}

  onStart(): void {
    const { id, peers } = this.context;
    [id, ...peers].forEach((node) => this.batches[node] = 0);
  }

  onCommand(command: Command): void {
    if (this.outbox.length === 0) this.context.setTimer("flush", 10);
    this.outbox.push(command.body);
  }

  onTimer(name: string): void {
    if (name !== "flush") return;
    const { id, peers } = this.context;
    const number = this.batches[id] + 1;
    const batch = { number, posts: this.outbox, batches: { ...this.batches } };
    this.outbox = [];
    peers.forEach((peer) => this.context.send(peer, batch));
    this.take(id, batch);
  }

  onMessage(from: NodeId, batch: Batch): void {
    this.held.push([from, batch]);
    for (;;) {
      const index = this.held.findIndex(([author, { number, batches }]) =>
        number === this.batches[author] + 1 &&
        Object.keys(batches).every((node) => batches[node] <= this.batches[node])
      );
      if (index < 0) return;
      const [[author, ready]] = this.held.splice(index, 1);
      this.take(author, ready);
    }
  }

  private take(author: NodeId, { number, posts }: Batch): void {
    this.batches[author] = number;
    for (const post of posts) this.context.apply(++this.place, post);
  }
}
