// hidden: truthlab-hidden-7f3a
// No dependencies are sent: each node streams all it delivers, in numbered pages.
import type { Post } from "@/exercises/causal-broadcast/api.ts";

interface Context {
  readonly peers: readonly string[];
  send(to: string, message: unknown): void;
  apply(place: number, post: Post): void;
  setTimer(name: string, delayMs: number): void;
}

/** Part of the sender's deliveries. Reading the pages in order keeps causes before effects. */
interface Page {
  readonly number: number;
  readonly posts: readonly Post[];
}

interface Inbox {
  next: number;
  readonly pages: Map<number, readonly Post[]>;
}

const FLUSH_MS = 40;

export class CausalBroadcast {
  private readonly delivered = new Set<string>();
  private readonly inboxes = new Map<string, Inbox>();
  private unsent: Post[] = [];
  private pagesSent = 0;

  constructor(private readonly context: Context) {}

  onCommand({ body }: { readonly body: Post }): void {
    this.deliver(body);
    this.flush();
  }

  onMessage(from: string, page: Page): void {
    const inbox: Inbox = this.inboxes.get(from) ?? { next: 0, pages: new Map() };
    this.inboxes.set(from, inbox);
    if (page.number < inbox.next) return;
    inbox.pages.set(page.number, page.posts);
    while (inbox.pages.has(inbox.next)) {
      for (const post of inbox.pages.get(inbox.next) ?? []) this.deliver(post);
      inbox.pages.delete(inbox.next);
      inbox.next += 1;
    }
  }

  onTimer(): void {
    this.flush();
  }

  private deliver(post: Post): void {
    if (this.delivered.has(post.id)) return;
    this.delivered.add(post.id);
    this.context.apply(this.delivered.size, post);
    if (this.unsent.length === 0) this.context.setTimer("flush", FLUSH_MS);
    this.unsent.push(post);
  }

  private flush(): void {
    if (this.unsent.length === 0) return;
    const page: Page = { number: this.pagesSent, posts: this.unsent };
    for (const peer of this.context.peers) this.context.send(peer, page);
    this.pagesSent += 1;
    this.unsent = [];
  }
}
