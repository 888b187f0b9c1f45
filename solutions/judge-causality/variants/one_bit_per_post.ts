// hidden: truthlab-hidden-7f3a
// Each post is one bit of a bigint, so one subtraction of masks finds what is missing.
import type { Event } from "@/exercises/judge-causality/api.ts";

export class Monitor {
  private readonly posts: string[] = [];
  private readonly seenBy = new Map<string, bigint>();
  private readonly causesOf = new Map<string, bigint>();

  observe({ kind, node, post }: Event): string | undefined {
    const seen = this.seenBy.get(node) ?? 0n;
    if (kind === "broadcast") this.causesOf.set(post, seen);
    const missing = (this.causesOf.get(post) ?? 0n) & ~seen;
    if (missing !== 0n) {
      const names = this.posts.filter((other) => (missing & this.bitOf(other)) !== 0n);
      return `${node} shows ${post} before ${names.join(", ")}`;
    }
    this.seenBy.set(node, seen | this.bitOf(post));
    return undefined;
  }

  private bitOf(post: string): bigint {
    if (!this.posts.includes(post)) this.posts.push(post);
    return 1n << BigInt(this.posts.indexOf(post));
  }
}
