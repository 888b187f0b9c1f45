// hidden: truthlab-hidden-7f3a
// It keeps all sightings on shelves by number of updates, and compares them one by one.
import type { Event } from "@/exercises/judge-convergence/api.ts";

interface Sighting {
  readonly node: string;
  readonly updates: ReadonlySet<string>;
  readonly items: readonly string[];
}

function isSameList(one: readonly string[], other: readonly string[]): boolean {
  return one.length === other.length && one.every((item, index) => item === other[index]);
}

export class Monitor {
  private readonly shelves = new Map<number, Sighting[]>();

  observe({ node, updates, items }: Event): string | undefined {
    const shelf = this.shelves.get(updates.length) ?? [];
    const twin = shelf.find((sighting) => updates.every((id) => sighting.updates.has(id)));
    if (twin === undefined) {
      shelf.push({ node, updates: new Set(updates), items: [...items] });
      this.shelves.set(updates.length, shelf);
      return undefined;
    }
    if (isSameList(twin.items, items)) return undefined;
    return `${node} shows [${items}], but ${twin.node} showed [${twin.items}] for these updates`;
  }
}
