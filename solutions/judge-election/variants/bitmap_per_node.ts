// hidden: truthlab-hidden-7f3a
// It has no table of leaders: each node has a bitmap of the terms that it has led.
import type { Event } from "@/exercises/judge-election/api.ts";

export class Monitor {
  /** By node: words of 32 bits, with one bit for each term. */
  private readonly led = new Map<string, Map<number, number>>();

  observe({ from, message: { type, term } }: Event): string | undefined {
    if (type !== "AppendEntries") return undefined;
    const word = Math.floor(term / 32);
    const bit = 1 << (term % 32);
    for (const [node, words] of this.led) {
      const hasLed = ((words.get(word) ?? 0) & bit) !== 0;
      if (hasLed && node !== from) return `${node} and ${from} both lead term ${term}`;
    }
    const own = this.led.get(from) ?? new Map<number, number>();
    this.led.set(from, own.set(word, (own.get(word) ?? 0) | bit));
    return undefined;
  }
}
