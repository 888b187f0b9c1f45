// hidden: truthlab-hidden-7f3a
// It keeps a list of reigns, each a range of consecutive terms that one node has led.
import type { Event } from "@/exercises/judge-election/api.ts";

interface Reign {
  readonly leader: string;
  readonly first: number;
  last: number;
}

export class Monitor {
  private reigns: Reign[] = [];

  observe({ from, message: { type, term } }: Event): string | undefined {
    if (type !== "AppendEntries") return undefined;
    const reign = this.reigns.find(({ first, last }) => first <= term && term <= last);
    if (reign === undefined) {
      this.record(from, term);
      return undefined;
    }
    return reign.leader === from ? undefined : `${reign.leader} and ${from} both lead term ${term}`;
  }

  private record(leader: string, term: number): void {
    const newest: Reign | undefined = this.reigns[0];
    if (newest?.leader === leader && newest.last + 1 === term) newest.last = term;
    else this.reigns = [{ leader, first: term, last: term }, ...this.reigns];
  }
}
