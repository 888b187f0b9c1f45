// hidden: truthlab-hidden-7f3a
// There are no counters: like a commit, each post names only its direct parents.
import type { Context, Post } from "@/exercises/causal-broadcast/api.ts";

interface Message {
  readonly post: Post;
  readonly parents: readonly string[];
}

export class CausalBroadcast {
  private readonly delivered = new Set<string>();
  /** Delivered posts that no other delivered post names as a parent. */
  private readonly heads = new Set<string>();
  /** Held messages, by the id of one parent that they still lack. */
  private readonly blockedBy = new Map<string, Message[]>();

  constructor(private readonly context: Context) {}

  onCommand({ body }: { readonly body: Post }): void {
    const message: Message = { post: body, parents: [...this.heads] };
    for (const peer of this.context.peers) this.context.send(peer, message);
    this.accept(message);
  }

  onMessage(_from: string, message: Message): void {
    this.accept(message);
  }

  private accept(first: Message): void {
    const work = [first];
    for (let message = work.pop(); message; message = work.pop()) {
      const { post, parents } = message;
      if (this.delivered.has(post.id)) continue;
      const missing = parents.find((id) => !this.delivered.has(id));
      if (missing !== undefined) {
        this.blockedBy.set(missing, [...(this.blockedBy.get(missing) ?? []), message]);
        continue;
      }
      this.delivered.add(post.id);
      this.context.apply(this.delivered.size, post);
      for (const parent of parents) this.heads.delete(parent);
      this.heads.add(post.id);
      work.push(...(this.blockedBy.get(post.id) ?? []));
      this.blockedBy.delete(post.id);
    }
  }
}
