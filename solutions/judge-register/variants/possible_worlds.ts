// hidden: truthlab-hidden-7f3a
// The monitor keeps no history, only every state that a single copy could be in by now.
import type { Event } from "@/exercises/judge-register/api.ts";

interface World {
  readonly value: string;
  /** Results of the open commands that have already taken effect in this world. */
  readonly results: ReadonlyMap<string, string>;
}

function keyOf({ value, results }: World): string {
  return JSON.stringify([value, [...results].sort(([one], [other]) => (one < other ? -1 : 1))]);
}

export class Monitor {
  private worlds: World[] = [{ value: "nobody", results: new Map() }];
  /** Unanswered commands: the value of a write, or undefined for a read. */
  private readonly open = new Map<string, string | undefined>();

  observe(event: Event): string | undefined {
    if (event.kind === "call") {
      this.open.set(event.id, event.op === "write" ? event.value : undefined);
      return undefined;
    }
    if (!this.open.has(event.id)) return undefined;
    this.worlds = this.reachableWorlds(event.id, event.value)
      .map(({ value, results }) => ({
        value,
        results: new Map([...results].filter(([id]) => id !== event.id)),
      }));
    this.open.delete(event.id);
    if (this.worlds.length > 0) return undefined;
    return `A single copy could not have answered ${event.id} with "${event.value}"`;
  }

  /** Lets open commands take effect in every order, until the answered one has. */
  private reachableWorlds(answered: string, answer: string): World[] {
    const reached = new Map(this.worlds.map((world) => [keyOf(world), world]));
    // The loop also visits the worlds that it adds.
    for (const world of reached.values()) {
      if (world.results.has(answered)) continue;
      for (const [id, written] of this.open) {
        if (world.results.has(id)) continue;
        const value = written ?? world.value;
        const next = { value, results: new Map(world.results).set(id, value) };
        reached.set(keyOf(next), next);
      }
    }
    return [...reached.values()].filter(({ results }) => results.get(answered) === answer);
  }
}
