// hidden: truthlab-hidden-7f3a
import type { Command, Context, NodeId, Post } from "@/exercises/causal-broadcast/api.ts";

// A message contains all posts that its author has delivered, in that order, with the new one at
// the end. The receiver delivers those that it lacks, so no post has to wait.
export class CausalBroadcast {
  private history: readonly Post[] = [];

  constructor(private readonly context: Context) {}

  onCommand({ body }: Command): void {
    this.deliver(body);
    for (const peer of this.context.peers) this.context.send(peer, this.history);
  }

  onMessage(_from: NodeId, history: readonly Post[]): void {
    for (const post of history) this.deliver(post);
  }

  private deliver(post: Post): void {
    if (this.history.some(({ id }) => id === post.id)) return;
    this.history = [...this.history, post];
    this.context.apply(this.history.length, post);
  }
}
