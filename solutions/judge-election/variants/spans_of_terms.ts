// hidden: truthlab-hidden-7f3a
// The monitor stores spans of consecutive terms with one leader instead of a leader per term.
import type { Event } from "@/exercises/judge-election/api.ts";

interface Span {
  readonly leader: string;
  readonly first: number;
  last: number;
}

export class Monitor {
  private readonly spans: Span[] = [];

  observe({ from, message: { type, term } }: Event): string | undefined {
    if (type !== "AppendEntries") return undefined;
    const known = this.spans.find(({ first, last }) => first <= term && term <= last);
    if (known) {
      return known.leader === from ? undefined : `${known.leader} and ${from} lead term ${term}`;
    }
    const previous = this.spans.find(({ leader, last }) => leader === from && last === term - 1);
    if (previous) previous.last = term;
    else this.spans.push({ leader: from, first: term, last: term });
    return undefined;
  }
}
