// hidden: truthlab-hidden-7f3a
// One node numbers all posts, and every node delivers them in that single order.
import type { Context, Post } from "@/exercises/causal-broadcast/api.ts";

interface Message {
  readonly kind: "submit" | "publish";
  /** Position among the author's posts for "submit", and among all posts for "publish". */
  readonly position: number;
  readonly post: Post;
}

/** Releases posts once each, in the order of their positions: 1, 2, 3, ... */
class ReorderBuffer {
  private next = 1;
  private readonly held: Message[] = [];

  accept(message: Message): Message[] {
    if (message.position < this.next) return [];
    if (this.held.some(({ position }) => position === message.position)) return [];
    this.held.push(message);
    this.held.sort((one, other) => one.position - other.position);
    let ready = 0;
    while (this.held[ready]?.position === this.next) {
      ready += 1;
      this.next += 1;
    }
    return this.held.splice(0, ready);
  }
}

export class CausalBroadcast {
  private written = 0;
  private published = 0;
  private readonly byAuthor = new Map<string, ReorderBuffer>();
  private readonly inbox = new ReorderBuffer();

  constructor(private readonly context: Context) {}

  onCommand({ body }: { readonly body: Post }): void {
    const [sequencer = this.context.id] = [this.context.id, ...this.context.peers].sort();
    this.written += 1;
    this.route(sequencer, { kind: "submit", position: this.written, post: body });
  }

  onMessage(from: string, message: Message): void {
    if (message.kind === "publish") {
      for (const { position, post } of this.inbox.accept(message)) {
        this.context.apply(position, post);
      }
      return;
    }
    const buffer = this.byAuthor.get(from) ?? new ReorderBuffer();
    this.byAuthor.set(from, buffer);
    for (const { post } of buffer.accept(message)) {
      this.published += 1;
      for (const node of [this.context.id, ...this.context.peers]) {
        this.route(node, { kind: "publish", position: this.published, post });
      }
    }
  }

  private route(to: string, message: Message): void {
    if (to === this.context.id) this.onMessage(to, message);
    else this.context.send(to, message);
  }
}
