// hidden: truthlab-hidden-7f3a
// Nothing is copied at a broadcast: each delivery reads the author's diary up to the post.
import type { Event } from "@/exercises/judge-causality/api.ts";

export class Monitor {
  /** By node: all that its user wrote or read, in order, with repeats. */
  private readonly diaries = new Map<string, string[]>();
  private readonly authors = new Map<string, string>();

  observe({ kind, node, post }: Event): string | undefined {
    const diary = this.diaries.get(node) ?? [];
    if (kind === "broadcast") {
      this.authors.set(post, node);
    } else {
      const seen = new Set(diary);
      const missing = this.causesOf(post).find((cause) => !seen.has(cause));
      if (missing !== undefined) return `${node} shows ${post} before ${missing}`;
    }
    this.diaries.set(node, [...diary, post]);
    return undefined;
  }

  private causesOf(post: string): string[] {
    const diary = this.diaries.get(this.authors.get(post) ?? "") ?? [];
    return diary.slice(0, diary.indexOf(post));
  }
}
