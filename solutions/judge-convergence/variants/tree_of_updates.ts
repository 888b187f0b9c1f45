// hidden: truthlab-hidden-7f3a
// Sorted update ids form a path in a tree, and each branch remembers the first list shown there.
import type { Event } from "@/exercises/judge-convergence/api.ts";

interface Branch {
  readonly children: Map<string, Branch>;
  first?: { readonly node: string; readonly items: readonly string[] };
}

function isSameList(one: readonly string[], other: readonly string[]): boolean {
  return one.length === other.length && one.every((item, index) => item === other[index]);
}

export class Monitor {
  private readonly root: Branch = { children: new Map() };

  observe({ node, updates, items }: Event): string | undefined {
    const branch = this.branchFor(updates);
    branch.first ??= { node, items: [...items] };
    const { first } = branch;
    if (isSameList(first.items, items)) return undefined;
    return `${node} shows [${items}], but ${first.node} showed [${first.items}] for these updates`;
  }

  private branchFor(updates: readonly string[]): Branch {
    let branch = this.root;
    for (const update of [...new Set(updates)].sort()) {
      const child: Branch = branch.children.get(update) ?? { children: new Map() };
      branch.children.set(update, child);
      branch = child;
    }
    return branch;
  }
}
