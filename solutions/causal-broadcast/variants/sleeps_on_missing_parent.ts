// hidden: truthlab-hidden-7f3a
// A post names only its direct parents, like a commit, and sleeps on a missing one.
import type { Context, Post } from "@/exercises/causal-broadcast/api.ts";

interface Message {
  readonly post: Post;
  readonly parents: readonly string[];
}

export class CausalBroadcast {
  private readonly delivered = new Set<string>();
  /** Delivered posts that no other delivered post follows. */
  private readonly tips = new Set<string>();
  /** By the id of a missing post: the messages that wait for it. */
  private readonly sleepers = new Map<string, Message[]>();
  private place = 0;

  constructor(private readonly context: Context) {}

  onCommand({ body }: { readonly body: Post }): void {
    const message: Message = { post: body, parents: [...this.tips] };
    for (const peer of this.context.peers) this.context.send(peer, message);
    this.deliver(message);
  }

  onMessage(_from: string, message: Message): void {
    const queue = [message];
    for (const next of queue) {
      if (this.delivered.has(next.post.id)) continue;
      const missing = next.parents.find((parent) => !this.delivered.has(parent));
      if (missing !== undefined) {
        this.sleepers.set(missing, [...(this.sleepers.get(missing) ?? []), next]);
        continue;
      }
      this.deliver(next);
      queue.push(...(this.sleepers.get(next.post.id) ?? []));
      this.sleepers.delete(next.post.id);
    }
  }

  private deliver({ post, parents }: Message): void {
    this.delivered.add(post.id);
    for (const parent of parents) this.tips.delete(parent);
    this.tips.add(post.id);
    this.place += 1;
    this.context.apply(this.place, post);
  }
}
