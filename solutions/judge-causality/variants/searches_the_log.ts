// hidden: truthlab-hidden-7f3a
// The monitor only records events, and searches that log again at every delivery.
import type { Event } from "@/exercises/judge-causality/api.ts";

export class Monitor {
  private readonly log: Event[] = [];

  observe(event: Event): string | undefined {
    const missing = event.kind === "deliver" ? this.findMissing(event) : undefined;
    this.log.push({ ...event });
    if (missing === undefined) return undefined;
    return `${event.node} shows ${event.post}, but its user has not seen ${missing}`;
  }

  private findMissing({ node, post }: Event): string | undefined {
    const writtenAt = this.log.findIndex((past) => past.kind === "broadcast" && past.post === post);
    const author = this.log[writtenAt]?.node;
    if (author === undefined) return undefined;
    const seen = new Set(this.postsSeen(node, this.log.length));
    return this.postsSeen(author, writtenAt).find((cause) => !seen.has(cause));
  }

  /** Returns the posts that a user wrote or read before the given index of the log. */
  private postsSeen(node: string, end: number): string[] {
    return this.log.slice(0, end).filter((past) => past.node === node).map(({ post }) => post);
  }
}
