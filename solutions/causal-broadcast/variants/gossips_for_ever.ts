// hidden: truthlab-hidden-7f3a
import type { Command, Context, NodeId, Post } from "@/exercises/causal-broadcast/api.ts";

// Sends nothing when a user writes a post. Instead, each node regularly sends all its posts to a
// random peer (gossip).
const GOSSIP_MS = 30;

export class CausalBroadcast {
  private log: readonly Post[] = [];

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.context.setTimer("gossip", GOSSIP_MS);
  }

  onCommand({ body }: Command): void {
    this.add([body]);
  }

  onTimer(_name: string): void {
    const { peers } = this.context;
    const peer = peers[Math.floor(this.context.random() * peers.length)];
    this.context.send(peer, { log: this.log });
    this.context.setTimer("gossip", GOSSIP_MS);
  }

  onMessage(_from: NodeId, { log }: { log: readonly Post[] }): void {
    this.add(log);
  }

  private add(posts: readonly Post[]): void {
    for (const post of posts) {
      if (this.log.some(({ id }) => id === post.id)) continue;
      this.log = this.log.concat(post);
      this.context.apply(this.log.length, post);
    }
  }
}
