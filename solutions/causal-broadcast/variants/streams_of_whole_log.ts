// hidden: truthlab-hidden-7f3a
// Each node streams all that it delivers to every peer, in numbered batches, with no clocks.
import type { Context } from "@/exercises/causal-broadcast/api.ts";

interface Post {
  readonly id: string;
  readonly text: string;
}

interface Batch {
  readonly number: number;
  readonly posts: readonly Post[];
}

interface Stream {
  next: number;
  readonly early: Map<number, readonly Post[]>;
}

const FLUSH_MS = 20;

/** Each node's log is in causal order, so reading any log from its start is safe. */
export class CausalBroadcast {
  private readonly known = new Set<string>();
  private readonly streams = new Map<string, Stream>();
  private outbox: Post[] = [];
  private batchesSent = 0;
  private place = 0;

  constructor(private readonly context: Context) {}

  onCommand({ body }: { readonly body: Post }): void {
    this.deliver(body);
    this.flush();
  }

  onMessage(from: string, batch: Batch): void {
    const stream: Stream = this.streams.get(from) ?? { next: 0, early: new Map() };
    this.streams.set(from, stream);
    if (batch.number < stream.next) return;
    stream.early.set(batch.number, batch.posts);
    while (stream.early.has(stream.next)) {
      for (const post of stream.early.get(stream.next) ?? []) this.deliver(post);
      stream.early.delete(stream.next);
      stream.next += 1;
    }
  }

  onTimer(): void {
    this.flush();
  }

  private deliver(post: Post): void {
    if (this.known.has(post.id)) return;
    this.known.add(post.id);
    this.place += 1;
    this.context.apply(this.place, post);
    if (this.outbox.length === 0) this.context.setTimer("flush", FLUSH_MS);
    this.outbox.push(post);
  }

  private flush(): void {
    if (this.outbox.length === 0) return;
    const batch: Batch = { number: this.batchesSent, posts: this.outbox };
    for (const peer of this.context.peers) this.context.send(peer, batch);
    this.batchesSent += 1;
    this.outbox = [];
  }
}
