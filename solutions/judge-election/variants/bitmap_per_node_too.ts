// hidden: truthlab-hidden-7f3a
// Each node has a bitmap of the terms that it has led, and no two bitmaps may overlap.
import type { Event } from "@/exercises/judge-election/api.ts";

const WORD_BITS = 32;

export class Monitor {
  /** By node: the words of its bitmap, by position. */
  private readonly bitmaps = new Map<string, Map<number, number>>();

  observe({ from, message: { type, term } }: Event): string | undefined {
    if (type !== "AppendEntries") return undefined;
    const position = Math.floor(term / WORD_BITS);
    const bit = 1 << (term % WORD_BITS);
    for (const [node, words] of this.bitmaps) {
      const hasLed = ((words.get(position) ?? 0) & bit) !== 0;
      if (hasLed && node !== from) return `${node} and ${from} both lead term ${term}`;
    }
    const own = this.bitmaps.get(from) ?? new Map<number, number>();
    own.set(position, (own.get(position) ?? 0) | bit);
    this.bitmaps.set(from, own);
    return undefined;
  }
}
