// hidden: truthlab-hidden-7f3a
// Nothing is sorted: each event is compared with earlier ones by counting up and down.
import type { Event } from "@/exercises/judge-convergence/api.ts";

/** True if both lists have the same texts equally often, in any order. */
function cancelsOut(one: readonly string[], other: readonly string[]): boolean {
  if (one.length !== other.length) return false;
  const tally = new Map<string, number>();
  for (const text of one) tally.set(text, (tally.get(text) ?? 0) + 1);
  for (const text of other) tally.set(text, (tally.get(text) ?? 0) - 1);
  return [...tally.values()].every((count) => count === 0);
}

export class Monitor {
  /** The first event for each set of updates. */
  private readonly history: Event[] = [];

  observe({ node, updates, items }: Event): string | undefined {
    const earlier = this.history.find((event) => cancelsOut(event.updates, updates));
    if (!earlier) {
      this.history.push({ node, updates: [...updates], items: [...items] });
      return undefined;
    }
    if (cancelsOut(earlier.items, items)) return undefined;
    return `After the same updates, ${earlier.node} shows [${earlier.items}], ${node} [${items}]`;
  }
}
