// hidden: truthlab-hidden-7f3a
// There are no clocks: each node retells all that it delivered in numbered newsletters.
import type { Context, Post } from "@/exercises/causal-broadcast/api.ts";

interface Entry {
  readonly author: string;
  readonly post: Post;
}

interface Newsletter {
  readonly issue: number;
  readonly entries: readonly Entry[];
}

interface Subscription {
  nextIssue: number;
  readonly unread: Map<number, Newsletter>;
}

const COLLECT_MS = 40;

/** A node's deliveries are in causal order, so reading its newsletters in order is safe. */
export class CausalBroadcast {
  private readonly delivered = new Set<string>();
  private readonly subscriptions = new Map<string, Subscription>();
  private readonly draft: Entry[] = [];
  private issue = 0;

  constructor(private readonly context: Context) {}

  onCommand({ body }: { readonly body: Post }): void {
    this.deliver({ author: this.context.id, post: body });
  }

  onMessage(from: string, newsletter: Newsletter): void {
    const subscription: Subscription = this.subscriptions.get(from) ??
      { nextIssue: 1, unread: new Map() };
    this.subscriptions.set(from, subscription);
    if (newsletter.issue < subscription.nextIssue) return;
    subscription.unread.set(newsletter.issue, newsletter);
    for (;;) {
      const next = subscription.unread.get(subscription.nextIssue);
      if (next === undefined) return;
      subscription.unread.delete(next.issue);
      subscription.nextIssue += 1;
      for (const entry of next.entries) this.deliver(entry);
    }
  }

  onTimer(): void {
    this.issue += 1;
    const entries = this.draft.splice(0);
    for (const peer of this.context.peers) {
      const news = entries.filter(({ author }) => author !== peer);
      this.context.send(peer, { issue: this.issue, entries: news });
    }
  }

  private deliver(entry: Entry): void {
    if (this.delivered.has(entry.post.id)) return;
    this.delivered.add(entry.post.id);
    this.context.apply(this.delivered.size, entry.post);
    if (this.draft.length === 0) this.context.setTimer("publish", COLLECT_MS);
    this.draft.push(entry);
  }
}
