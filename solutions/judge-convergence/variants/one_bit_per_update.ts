// hidden: truthlab-hidden-7f3a
// Each update gets one bit of a bigint, so a set of updates is a number and needs no sort.
import type { Event } from "@/exercises/judge-convergence/api.ts";

export class Monitor {
  private readonly positions = new Map<string, number>();
  private readonly lists = new Map<bigint, string>();

  observe({ node, updates, items }: Event): string | undefined {
    const received = updates.reduce((bits, id) => bits | this.bitOf(id), 0n);
    const list = JSON.stringify(items);
    const earlier = this.lists.get(received) ?? list;
    if (earlier !== list) return `${node} shows ${list}, but the same updates gave ${earlier}`;
    this.lists.set(received, list);
    return undefined;
  }

  private bitOf(id: string): bigint {
    const position = this.positions.get(id) ?? this.positions.size;
    this.positions.set(id, position);
    return 1n << BigInt(position);
  }
}
