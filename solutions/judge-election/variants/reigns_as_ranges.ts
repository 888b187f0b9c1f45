// hidden: truthlab-hidden-7f3a
// It stores, for each node, ranges of consecutive terms that the node has led.
import type { Event } from "@/exercises/judge-election/api.ts";

interface Reign {
  readonly leader: string;
  readonly first: number;
  last: number;
}

export class Monitor {
  private readonly reigns: Reign[] = [];

  observe({ from, message: { type, term } }: Event): string | undefined {
    if (type !== "AppendEntries") return undefined;
    const reign = this.reigns.find(({ first, last }) => first <= term && term <= last);
    if (reign !== undefined) {
      return reign.leader === from ? undefined : `${reign.leader} and ${from} lead term ${term}`;
    }
    const previous = this.reigns.find(({ last }) => last === term - 1);
    if (previous?.leader === from) previous.last = term;
    else this.reigns.push({ leader: from, first: term, last: term });
    return undefined;
  }
}
