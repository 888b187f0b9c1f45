// hidden: truthlab-hidden-7f3a
// There are no counters: like a commit, a post names only the newest posts that it builds on.
import type { Context, Post } from "@/exercises/causal-broadcast/api.ts";

interface Message {
  readonly post: Post;
  readonly parents: readonly string[];
}

export class CausalBroadcast {
  private readonly delivered = new Set<string>();
  /** Delivered posts on which no other delivered post builds. */
  private readonly tips = new Set<string>();
  /** By id of a missing post: the messages that wait for it. */
  private readonly sleepers = new Map<string, Message[]>();

  constructor(private readonly context: Context) {}

  onCommand({ body }: { readonly body: Post }): void {
    const message: Message = { post: body, parents: [...this.tips] };
    for (const peer of this.context.peers) this.context.send(peer, message);
    this.consider(message);
  }

  onMessage(_from: string, message: Message): void {
    this.consider(message);
  }

  private consider(first: Message): void {
    const awake = [first];
    for (let message = awake.pop(); message !== undefined; message = awake.pop()) {
      if (this.delivered.has(message.post.id)) continue;
      const missing = message.parents.find((id) => !this.delivered.has(id));
      if (missing === undefined) awake.push(...this.deliver(message));
      else this.sleepers.set(missing, [...(this.sleepers.get(missing) ?? []), message]);
    }
  }

  /** Delivers a post, and returns the messages that waited for it. */
  private deliver({ post, parents }: Message): Message[] {
    this.delivered.add(post.id);
    this.context.apply(this.delivered.size, post);
    for (const parent of parents) this.tips.delete(parent);
    this.tips.add(post.id);
    const woken = this.sleepers.get(post.id) ?? [];
    this.sleepers.delete(post.id);
    return woken;
  }
}
