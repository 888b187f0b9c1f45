// hidden: truthlab-hidden-7f3a
// The sorted updates are a path in a tree, and the first list shown stays at its end.
import type { Event } from "@/exercises/judge-convergence/api.ts";

interface Branch {
  readonly children: Map<string, Branch>;
  first?: { readonly node: string; readonly items: readonly string[] };
}

function isSameList(one: readonly string[], other: readonly string[]): boolean {
  return one.length === other.length && one.every((item, place) => item === other[place]);
}

export class Monitor {
  private readonly root: Branch = { children: new Map() };

  observe({ node, updates, items }: Event): string | undefined {
    let branch = this.root;
    for (const update of [...updates].sort()) {
      const child: Branch = branch.children.get(update) ?? { children: new Map() };
      branch.children.set(update, child);
      branch = child;
    }
    const first = (branch.first ??= { node, items: [...items] });
    if (isSameList(first.items, items)) return undefined;
    return `${node} shows [${items}], but ${first.node} showed [${first.items}] for these updates`;
  }
}
