// hidden: truthlab-hidden-7f3a
// Each post names its direct predecessors, like a Git commit, instead of carrying a clock.
import type { Context, Post } from "@/exercises/causal-broadcast/api.ts";

interface Message {
  readonly post: Post;
  readonly parents: readonly string[];
}

export class CausalBroadcast {
  private readonly delivered = new Set<string>();
  /** Delivered posts on which no other delivered post depends. */
  private readonly heads = new Set<string>();
  /** Held messages, by the id of a parent that they wait for. */
  private readonly waiting = new Map<string, Message[]>();

  constructor(private readonly context: Context) {}

  onCommand({ body }: { readonly body: Post }): void {
    const message: Message = { post: body, parents: [...this.heads] };
    for (const peer of this.context.peers) this.context.send(peer, message);
    this.onMessage(this.context.id, message);
  }

  onMessage(_from: string, message: Message): void {
    const candidates = [message];
    for (let next = candidates.pop(); next; next = candidates.pop()) {
      if (this.delivered.has(next.post.id)) continue;
      const missing = next.parents.find((id) => !this.delivered.has(id));
      if (missing !== undefined) {
        this.waiting.set(missing, [...(this.waiting.get(missing) ?? []), next]);
        continue;
      }
      this.deliver(next);
      candidates.push(...(this.waiting.get(next.post.id) ?? []));
      this.waiting.delete(next.post.id);
    }
  }

  private deliver({ post, parents }: Message): void {
    this.delivered.add(post.id);
    for (const parent of parents) this.heads.delete(parent);
    this.heads.add(post.id);
    this.context.apply(this.delivered.size, post);
  }
}
