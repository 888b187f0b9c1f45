import type { Command, Context, Node, NodeId } from "@/engine/mod.ts";

/** The id of a post, and the ids of the posts that must be delivered before it. */
export interface Post {
  readonly post: string;
  readonly causes: readonly string[];
}

/**
 * A node of a forum. It holds back a post until its user has seen the posts that its author had
 * seen. Programs with a mistake override one of the protected methods.
 */
export class Forum implements Node {
  /** The posts that this node's user has written or read, in order. */
  protected seen: readonly string[];
  private waiting: readonly Post[] = [];

  constructor(protected readonly context: Context) {
    this.seen = (context.load("seen") ?? []) as readonly string[];
  }

  onCommand({ body }: Command): void {
    const post: Post = { post: body, causes: this.chooseCauses() };
    this.write(post);
    for (const peer of this.context.peers) this.context.send(peer, post);
  }

  onMessage(_from: NodeId, post: Post): void {
    if (!this.hasArrived(post)) this.waiting = [...this.waiting, post];
    this.deliverReady();
  }

  /**
   * Returns the ids of the posts that must be delivered before the next post of this node's user.
   */
  protected chooseCauses(): readonly string[] {
    return this.seen;
  }

  protected isReady({ causes }: Post): boolean {
    return causes.every((cause) => this.seen.includes(cause));
  }

  protected write({ post }: Post): void {
    this.markSeen(post);
  }

  private markSeen(post: string): void {
    this.seen = [...this.seen, post];
    this.context.save("seen", this.seen);
  }

  protected deliver({ post }: Post): void {
    this.markSeen(post);
    this.context.note("delivers", post);
  }

  private deliverReady(): void {
    const next = this.waiting.find((post) => this.isReady(post));
    if (next === undefined) return;
    this.waiting = this.waiting.filter(({ post }) => post !== next.post);
    this.deliver(next);
    this.deliverReady();
  }

  private hasArrived({ post }: Post): boolean {
    return this.seen.includes(post) || this.waiting.some((other) => other.post === post);
  }
}

/** A forum with a mistake: it delivers every post as soon as it arrives. */
export class HastyForum extends Forum {
  protected override isReady(): boolean {
    return true;
  }
}
