// hidden: truthlab-hidden-7f3a
// Nothing is copied: a post is a bookmark in the diary of what its author has seen.
import type { Event } from "@/exercises/judge-causality/api.ts";

interface Bookmark {
  readonly author: string;
  readonly length: number;
}

export class Monitor {
  private readonly diaries = new Map<string, string[]>();
  private readonly bookmarks = new Map<string, Bookmark>();

  observe({ kind, node, post }: Event): string | undefined {
    const diary = this.diaryOf(node);
    if (kind === "broadcast") {
      this.bookmarks.set(post, { author: node, length: diary.length });
    } else {
      const seen = new Set(diary);
      const missing = this.causesOf(post).find((cause) => !seen.has(cause));
      if (missing !== undefined) return `${node} shows ${post} before ${missing}`;
    }
    if (!diary.includes(post)) diary.push(post);
    return undefined;
  }

  private causesOf(post: string): string[] {
    const bookmark = this.bookmarks.get(post);
    if (bookmark === undefined) return [];
    return this.diaryOf(bookmark.author).slice(0, bookmark.length);
  }

  private diaryOf(node: string): string[] {
    const diary = this.diaries.get(node) ?? [];
    this.diaries.set(node, diary);
    return diary;
  }
}
