// hidden: truthlab-hidden-7f3a
// The monitor keeps a vector clock for each user instead of a set of posts.
import type { Event } from "@/exercises/judge-causality/api.ts";

/** Number of posts seen from each author. Until the first report, there are no gaps. */
type Counts = Map<string, number>;

interface Origin {
  readonly author: string;
  readonly position: number;
  readonly needs: Counts;
}

export class Monitor {
  private readonly countsByNode = new Map<string, Counts>();
  private readonly origins = new Map<string, Origin>();

  observe({ kind, node, post }: Event): string | undefined {
    const counts: Counts = this.countsByNode.get(node) ?? new Map();
    this.countsByNode.set(node, counts);
    if (kind === "broadcast") {
      const position = (counts.get(node) ?? 0) + 1;
      this.origins.set(post, { author: node, position, needs: new Map(counts) });
      counts.set(node, position);
      return undefined;
    }
    const origin = this.origins.get(post);
    if (!origin) return undefined;
    for (const [author, needed] of origin.needs) {
      if ((counts.get(author) ?? 0) < needed) {
        return `${node} shows ${post} before post number ${needed} of ${author}`;
      }
    }
    counts.set(origin.author, Math.max(counts.get(origin.author) ?? 0, origin.position));
    return undefined;
  }
}
