// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

const KEY = "const key = [...updates].sort().join();";
const LIST = "const list = items.join();";
const STORE = "this.lists.set(key, expected);";
const REPORT = "return expected === list ? undefined";

export default {
  agreed_set_is_dropped: {
    fails: "on-its-way",
    why:
      "It drops a set of updates once a second phone has agreed, so the third phone can show anything.",
    of: "variants/tally_against_history",
    edits: [[
      "    if (cancelsOut(earlier.items, items)) return undefined;",
      `    if (cancelsOut(earlier.items, items)) {
      if (earlier.node !== node) this.history.splice(this.history.indexOf(earlier), 1);
      return undefined;
    }`,
    ]],
  },
  bits_rounded_to_number: {
    fails: "on-its-way",
    why: "The bits are turned into a number, which rounds away old updates after 53 of them.",
    of: "variants/one_bit_per_update",
    edits: [
      [
        "private readonly lists = new Map<bigint, string>();",
        "private readonly lists = new Map<number, string>();",
      ],
      [
        "const received = updates.reduce((bits, id) => bits | this.bitOf(id), 0n);",
        "const received = Number(updates.reduce((bits, id) => bits | this.bitOf(id), 0n));",
      ],
    ],
  },
  clears_old_shelves: {
    fails: "on-its-way",
    why: "Shelves 100 updates behind are cleared, so a phone that lags far is not checked.",
    of: "variants/shelves_by_size",
    edits: [
      [
        "export class Monitor {",
        `const KEPT_SHELVES = 100;

export class Monitor {`,
      ],
      [
        "      this.shelves.set(updates.length, shelf);",
        `      this.shelves.set(updates.length, shelf);
      this.shelves.delete(updates.length - KEPT_SHELVES);`,
      ],
    ],
  },
  clears_when_all_passed: {
    fails: "duplicates",
    why:
      "A list is forgotten when all three phones have shown it, though a phone may contradict it.",
    of: "variants/tree_of_updates_too",
    edits: [
      [
        "  readonly children: Map<string, Branch>;",
        `  readonly children: Map<string, Branch>;
  agreed?: Set<string>;`,
      ],
      [
        "    if (isSameList(first.items, items)) return undefined;",
        `    if (isSameList(first.items, items)) {
      branch.agreed = (branch.agreed ?? new Set<string>()).add(node);
      if (branch.agreed.size === 3) branch.first = branch.agreed = undefined;
      return undefined;
    }`,
      ],
    ],
  },
  empty_list_is_unset: {
    fails: "on-its-way",
    why: "An empty first list counts as no list, so a later list replaces it without a report.",
    of: "variants/tree_of_updates",
    edits: [[
      "branch.first ??= { node, items: [...items] };",
      "if (!branch.first?.items.length) branch.first = { node, items: [...items] };",
    ]],
  },
  items_glued_together: {
    fails: "on-its-way",
    why: "Items are joined without a separator, so different lists can look the same.",
    of: "variants/one_bit_per_update",
    edits: [["const list = JSON.stringify(items);", `const list = items.join("");`]],
  },
  path_depth_limited: {
    fails: "on-its-way",
    why: "Only the first 100 sorted ids form the path, so different sets of updates share an end.",
    of: "variants/tree_of_updates_too",
    edits: [
      [
        "export class Monitor {",
        `const MAX_DEPTH = 100;

export class Monitor {`,
      ],
      [
        "for (const update of [...updates].sort()) {",
        "for (const update of [...updates].sort().slice(0, MAX_DEPTH)) {",
      ],
    ],
  },
  same_length_same_members: {
    fails: "on-its-way",
    why:
      "It compares the lengths and the members of two lists, but not how often each item occurs.",
    of: "variants/first_list_at_path_end",
    edits: [[
      "  return one.length === other.length && one.every((item, place) => item === other[place]);",
      `  if (one.length !== other.length) return false;
  return one.every((item) => other.includes(item)) && other.every((item) => one.includes(item));`,
    ]],
  },
  says_nothing: {
    fails: "other-order",
    why: "It never reports anything.",
    edits: [["expected === list ?", "expected !== undefined ?"]],
  },
  all_lists_equal: {
    fails: "on-its-way",
    why: "It expects all nodes to show the same list at any time.",
    edits: [[KEY, `const key = "all";`]],
  },
  in_order_of_arrival: {
    fails: "other-order",
    why: "It compares only nodes that received the updates in the same order.",
    edits: [[KEY, "const key = updates.join();"]],
  },
  counts_updates: {
    fails: "same-number",
    why: "It treats two sets of updates as equal if they have the same size.",
    edits: [[KEY, "const key = String(updates.length);"]],
  },
  newest_update_only: {
    fails: "same-newest",
    why: "It compares nodes if their newest update is the same, although earlier ones may differ.",
    edits: [[KEY, `const key = updates.at(-1) ?? "";`]],
  },
  counts_items: {
    fails: "other-order",
    why: "It treats two lists as equal if they have the same length.",
    edits: [[LIST, "const list = String(items.length);"]],
  },
  one_node_at_a_time: {
    fails: "other-order",
    why: "It compares a node only with itself.",
    edits: [[KEY, "const key = node + [...updates].sort().join();"]],
  },
  others_only: {
    fails: "duplicates",
    why: "It does not notice a node that contradicts itself.",
    edits: [
      [
        "private readonly lists = new Map<string, string>();",
        "private readonly lists = new Map<string, string>();\n  private readonly nodes = new Map<string, string>();",
      ],
      [
        STORE,
        "this.lists.set(key, expected);\n    this.nodes.set(key, this.nodes.get(key) ?? node);",
      ],
      [REPORT, "return expected === list || this.nodes.get(key) === node ? undefined"],
    ],
  },
  forgets_the_past: {
    fails: "earlier",
    why: "It compares a list only with those that other nodes show now, and not with earlier ones.",
    edits: [
      [
        "private readonly lists = new Map<string, string>();",
        "private readonly lists = new Map<string, string>();\n  private readonly now = new Map<string, string>();",
      ],
      [
        KEY,
        `${KEY}\n    this.lists.delete(this.now.get(node) ?? "");\n    this.now.set(node, key);`,
      ],
    ],
  },
  skips_no_updates: {
    fails: "on-its-way",
    why: "Events without updates are skipped, so different initial lists go unreported.",
    of: "variants/tree_of_updates",
    edits: [[
      "  observe({ node, updates, items }: Event): string | undefined {",
      `  observe({ node, updates, items }: Event): string | undefined {
    if (updates.length === 0) return undefined;`,
    ]],
  },
  sorts_by_digits: {
    fails: "on-its-way",
    why: `It sorts ids by the number in them, so "1" and "u1" tie and stay in order of arrival.`,
    of: "variants/first_list_at_path_end",
    edits: [
      [
        "export class Monitor {",
        `function numberIn(id: string): number {
  return Number(id.replace(/\\D/g, ""));
}

export class Monitor {`,
      ],
      [
        "for (const update of [...updates].sort()) {",
        "for (const update of [...updates].sort((one, other) => numberIn(one) - numberIn(other))) {",
      ],
    ],
  },
  throws_on_an_id_with_a_letter: {
    fails: "no-exception",
    why: "It converts ids to integers, but an id may contain a letter.",
    edits: [["[...updates].sort()", "updates.map(BigInt).sort()"]],
  },
  waits_for_all_updates: {
    fails: "earlier",
    why: "It ignores nodes that have fewer than three updates.",
    edits: [[LIST, `const list = updates.length < 3 ? "" : items.join();`]],
  },
  empty_lists_do_not_count: {
    fails: "after-a-crash",
    why: "It never reports an empty list.",
    edits: [[REPORT, `return expected === list || list === "" ? undefined`]],
  },
  newest_list_counts: {
    fails: "on-its-way",
    why: "It expects each node to show the same list forever, whatever updates arrive.",
    edits: [[KEY, "const key = node;"]],
  },
  items_as_set: {
    fails: "on-its-way",
    why: "It ignores how often a list has an item.",
    edits: [[LIST, "const list = [...new Set(items)].join();"]],
  },
  no_separator: {
    fails: "on-its-way",
    why: "It joins ids without a separator, so the updates 1 and 10 look like the update 110.",
    edits: [[KEY, `const key = [...updates].sort().join("");`]],
  },
} satisfies Mutants;
