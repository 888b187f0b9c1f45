// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  accepts_fractions: {
    fails: "refuses",
    why: "It checks only that the quantity is above 0, so it accepts fractions.",
    edits: [["if (!Number.isSafeInteger(quantity) || quantity < 1) {", "if (!(quantity > 0)) {"]],
  },
  accepts_negative: {
    fails: "refuses",
    why: "It accepts negative quantities.",
    edits: [[
      "if (!Number.isSafeInteger(quantity) || quantity < 1) {",
      "if (!Number.isSafeInteger(quantity)) {",
    ]],
  },
  accepts_zero: {
    fails: "refuses",
    why: "It accepts the quantity 0.",
    edits: [[
      "if (!Number.isSafeInteger(quantity) || quantity < 1) {",
      "if (!Number.isSafeInteger(quantity) || quantity < 0) {",
    ]],
  },
  add_replaces_own_add: {
    fails: "quantities-add-up",
    why: "The tag is the replica and the article's name, so a second add there replaces the first.",
    edits: [[
      `    // Counted from what is known, so that a restart goes on where it was.
    const mine = [...this.added.keys()].filter((tag) => tag.startsWith(\`\${this.id} \`)).length;
    this.added.set(\`\${this.id} \${mine + 1}\`, { sku, quantity });`,
      "    this.added.set(JSON.stringify([this.id, sku]), { sku, quantity });",
    ]],
  },
  adds_and_then_refuses: {
    fails: "refuses",
    why: "It adds the quantity before it checks it.",
    edits: [
      [
        `    if (!Number.isSafeInteger(quantity) || quantity < 1) {
      throw new RangeError(\`Cannot add \${quantity}: expected a whole number from 1\`);
    }
`,
        "",
      ],
      [
        "    this.added.set(`${this.id} ${mine + 1}`, { sku, quantity });",
        `    this.added.set(\`\${this.id} \${mine + 1}\`, { sku, quantity });
    if (!Number.isSafeInteger(quantity) || quantity < 1) {
      throw new RangeError(\`Cannot add \${quantity}: expected a whole number from 1\`);
    }`,
      ],
    ],
  },
  adopts_what_it_was_given: {
    fails: "nothing-shared",
    why:
      "A replica that has removed nothing keeps the other replica's set of removed tags, and then both change it.",
    edits: [
      ["private readonly removed = new Set<string>();", "private removed = new Set<string>();"],
      [
        "return { added: new Map(this.added), removed: new Set(this.removed) };",
        "return { added: new Map(this.added), removed: this.removed };",
      ],
      [
        "    for (const [tag, added] of state.added) this.added.set(tag, added);",
        `    for (const [tag, added] of state.added) this.added.set(tag, added);
    if (this.removed.size === 0) this.removed = state.removed;`,
      ],
    ],
  },
  article_on_both_sides_kept: {
    fails: "removes-what-was-seen",
    why: "An add survives if the other side lists any add of the same article by the same replica.",
    of: "variants/dots_without_tombstones",
    edits: [[
      `function tagOf({ node, serial }: Add): string {
  return \`\${node}/\${serial}\`;`,
      `function tagOf({ node, sku }: Add): string {
  return JSON.stringify([node, sku]);`,
    ]],
  },
  article_taken_over: {
    fails: "converges",
    why: "For each article in the state that it merges, the cart drops its own adds.",
    edits: [[
      "    for (const [tag, added] of state.added) this.added.set(tag, added);",
      `    const theirs = new Set([...state.added.values()].map(({ sku }) => sku));
    for (const [tag, { sku }] of this.added) if (theirs.has(sku)) this.added.delete(tag);
    for (const [tag, added] of state.added) this.added.set(tag, added);`,
    ]],
  },
  context_forgets_removes: {
    fails: "removes-what-was-seen",
    why:
      "There are no tombstones, and the version vector covers only what is left, so removed adds look new.",
    edits: [
      [
        "interface Added {",
        `interface Entry {
  readonly node: string;
  readonly number: number;`,
      ],
      [
        `/** Every add under its tag, and the tags that were removed. Both only grow. */
export interface State {
  readonly added: Map<string, Added>;
  readonly removed: Set<string>;`,
        `interface State {
  readonly seen: Record<string, number>;
  readonly entries: readonly Entry[];`,
      ],
      [
        `  private readonly added = new Map<string, Added>();
  private readonly removed = new Set<string>();`,
        `  private count = 0;
  private entries: readonly Entry[] = [];`,
      ],
      [
        `    if (!Number.isSafeInteger(quantity) || quantity < 1) {
      throw new RangeError(\`Cannot add \${quantity}: expected a whole number from 1\`);
    }
    // Counted from what is known, so that a restart goes on where it was.
    const mine = [...this.added.keys()].filter((tag) => tag.startsWith(\`\${this.id} \`)).length;
    this.added.set(\`\${this.id} \${mine + 1}\`, { sku, quantity });`,
        `    if (!Number.isSafeInteger(quantity) || quantity < 1) throw new RangeError("Strange quantity");
    this.count++;
    this.entries = [...this.entries, { node: this.id, number: this.count, sku, quantity }];`,
      ],
      [
        `    for (const [tag, added] of this.added) {
      if (added.sku === sku) this.removed.add(tag);
    }`,
        "    this.entries = this.entries.filter((entry) => entry.sku !== sku);",
      ],
      [
        `    for (const [tag, { sku, quantity }] of this.added) {
      if (!this.removed.has(tag)) contents.set(sku, (contents.get(sku) ?? 0) + quantity);`,
        `    for (const { sku, quantity } of this.entries) {
      contents.set(sku, (contents.get(sku) ?? 0) + quantity);`,
      ],
      [
        "    return { added: new Map(this.added), removed: new Set(this.removed) };",
        `    const seen: Record<string, number> = { [this.id]: this.count };
    for (const { node, number } of this.entries) seen[node] = Math.max(seen[node] ?? 0, number);
    return { seen, entries: this.entries };`,
      ],
      [
        `    for (const [tag, added] of state.added) this.added.set(tag, added);
    for (const tag of state.removed) this.removed.add(tag);`,
        `    const { seen } = this.state();
    const has = (entries: readonly Entry[], { node, number }: Entry) =>
      entries.some((entry) => entry.node === node && entry.number === number);
    this.entries = [
      ...this.entries.filter((entry) =>
        has(state.entries, entry) || entry.number > (state.seen[entry.node] ?? 0)
      ),
      ...state.entries.filter((entry) => entry.number > (seen[entry.node] ?? 0)),
    ];
    this.count = Math.max(this.count, state.seen[this.id] ?? 0);`,
      ],
    ],
  },
  counts_living_tags: {
    fails: "takes-it-again",
    why:
      "The next tag is counted from the adds that were not removed, so a removed tag is used again.",
    edits: [[
      "    const mine = [...this.added.keys()].filter((tag) => tag.startsWith(`${this.id} `)).length;",
      `    const mine =
      [...this.added.keys()].filter((tag) =>
        tag.startsWith(\`\${this.id} \`) && !this.removed.has(tag)
      ).length;`,
    ]],
  },
  cuts_long_names: {
    fails: "names-apart",
    why: "The names of articles are cut to a hundred characters.",
    edits: [[
      "    this.added.set(`${this.id} ${mine + 1}`, { sku, quantity });",
      `    const name = typeof sku === "string" ? sku.slice(0, 100) : sku;
    this.added.set(\`\${this.id} \${mine + 1}\`, { sku: name, quantity });`,
    ]],
  },
  empty_carts_skip_merge: {
    fails: "removes-what-was-seen",
    why:
      "merge does nothing when both carts are empty, so it loses the version vector that records removes.",
    of: "variants/no_tombstones",
    edits: [[
      "  merge(state: State): void {",
      `  merge(state: State): void {
    if (this.adds.length === 0 && state.adds.length === 0) return;`,
    ]],
  },
  empty_unknown_meter_skipped: {
    fails: "removes-what-was-seen",
    why: "A fully removed meter that is new here is not stored, so a late state revives its adds.",
    of: "variants/two_odometers",
    edits: [[
      "        const ours = meters.get(node) ?? UNUSED;",
      `        const ours = meters.get(node) ?? UNUSED;
        if (ours === UNUSED && theirs.added === theirs.removed) continue;`,
    ]],
  },
  hash_marks_numbers: {
    fails: "names-apart",
    why: `A number is stored as text with a # in front, so the article "#1" becomes the number 1.`,
    edits: [
      [
        `
interface Added {
  readonly sku: Sku;`,
        `
const keyOf = (sku: Sku): string => typeof sku === "number" ? \`#\${sku}\` : sku;
const skuOf = (key: string): Sku => key.startsWith("#") ? Number(key.slice(1)) : key;

interface Added {
  readonly key: string;`,
      ],
      [
        "/** Every add under its tag, and the tags that were removed. Both only grow. */",
        "/** Every add under its tag, and the tags that were removed. */",
      ],
      [
        `    // Counted from what is known, so that a restart goes on where it was.
`,
        "",
      ],
      [
        "this.added.set(`${this.id} ${mine + 1}`, { sku, quantity });",
        "this.added.set(`${this.id} ${mine + 1}`, { key: keyOf(sku), quantity });",
      ],
      [
        `    for (const [tag, added] of this.added) {
      if (added.sku === sku) this.removed.add(tag);`,
        `    for (const [tag, { key }] of this.added) {
      if (key === keyOf(sku)) this.removed.add(tag);`,
      ],
      [
        `    for (const [tag, { sku, quantity }] of this.added) {
      if (!this.removed.has(tag)) contents.set(sku, (contents.get(sku) ?? 0) + quantity);`,
        `    for (const [tag, { key, quantity }] of this.added) {
      if (this.removed.has(tag)) continue;
      const sku = skuOf(key);
      contents.set(sku, (contents.get(sku) ?? 0) + quantity);`,
      ],
    ],
  },
  ignores_remove_of_unknown: {
    fails: "removes-what-was-seen",
    why: "Removed rows of an unknown article are not stored, so a late add brings it back.",
    of: "variants/added_and_removed_meters",
    edits: [[
      "    for (const [sku, node, added, removed] of state) {",
      `    for (const [sku, node, added, removed] of state) {
      if (added === removed && !this.articles.has(sku)) continue;`,
    ]],
  },
  joins_consecutive_adds: {
    fails: "removes-what-was-seen",
    why: "Two adds in a row share one new line, so a remove of the first has no effect.",
    of: "variants/missing_means_removed",
    edits: [[
      "    this.lines.push({ node: this.id, serial, sku, quantity });",
      `    const last = this.lines[this.lines.length - 1];
    const continues = last?.node === this.id && last.sku === sku;
    if (continues) this.lines.pop();
    const total = quantity + (continues ? last.quantity : 0);
    this.lines.push({ node: this.id, serial, sku, quantity: total });`,
    ]],
  },
  key_runs_together: {
    fails: "names-apart",
    why:
      "Row keys join type, author and article without a separator, so rows of n1 and n11 collide.",
    of: "variants/two_totals_no_tags",
    edits: [[
      "const key = JSON.stringify([author, sku]);",
      "const key = `${typeof sku}${author}${sku}`;",
    ]],
  },
  known_adds_stay_live: {
    fails: "removes-what-was-seen",
    why: "Merging skips an add that the replica already has, and so misses that it was removed.",
    edits: [[
      `    for (const [tag, added] of state.added) this.added.set(tag, added);
    for (const tag of state.removed) this.removed.add(tag);`,
      `    for (const [tag, added] of state.added) {
      if (this.added.has(tag)) continue;
      this.added.set(tag, added);
      if (state.removed.has(tag)) this.removed.add(tag);
    }`,
    ]],
  },
  larger_quantity: {
    fails: "quantities-add-up",
    why: "The quantity of an article is that of its largest add, instead of the sum.",
    edits: [[
      "if (!this.removed.has(tag)) contents.set(sku, (contents.get(sku) ?? 0) + quantity);",
      "if (!this.removed.has(tag)) contents.set(sku, Math.max(contents.get(sku) ?? 0, quantity));",
    ]],
  },
  last_quantity: {
    fails: "holds-alone",
    why: "The quantity of an article is that of its last add, instead of the sum.",
    edits: [[
      "if (!this.removed.has(tag)) contents.set(sku, (contents.get(sku) ?? 0) + quantity);",
      "if (!this.removed.has(tag)) contents.set(sku, quantity);",
    ]],
  },
  last_tag_by_text: {
    fails: "survives-restart",
    why:
      "After a restart, it looks for the last tag by comparing numbers as text, where 9 comes after 12.",
    edits: [
      [
        "/** Every add under its tag, and the tags that were removed. Both only grow. */",
        "/** Every add under its tag, and the tags that were removed. */",
      ],
      [
        "  private readonly removed = new Set<string>();",
        `  private readonly removed = new Set<string>();
  private next = 1;`,
      ],
      [
        `    // Counted from what is known, so that a restart goes on where it was.
    const mine = [...this.added.keys()].filter((tag) => tag.startsWith(\`\${this.id} \`)).length;
    this.added.set(\`\${this.id} \${mine + 1}\`, { sku, quantity });`,
        `    this.added.set(\`\${this.id} \${this.next}\`, { sku, quantity });
    this.next += 1;`,
      ],
      [
        "    for (const tag of state.removed) this.removed.add(tag);",
        `    for (const tag of state.removed) this.removed.add(tag);
    const mine = [...this.added.keys()].filter((tag) => tag.startsWith(\`\${this.id} \`));
    const last = mine.map((tag) => tag.split(" ")[1]).sort().at(-1) ?? "0";
    this.next = Math.max(this.next, Number(last) + 1);`,
      ],
    ],
  },
  last_word_wins: {
    fails: "keeps-adds",
    why:
      "For each article, the last add or remove wins, by a Lamport clock. A concurrent add is lost.",
    edits: [
      [
        `interface Added {
  readonly sku: Sku;`,
        `interface Word {
  readonly time: number;
  readonly by: string;`,
      ],
      [
        `/** Every add under its tag, and the tags that were removed. Both only grow. */
export interface State {
  readonly added: Map<string, Added>;
  readonly removed: Set<string>;
}

`,
        "",
      ],
      [
        `  private readonly added = new Map<string, Added>();
  private readonly removed = new Set<string>();`,
        "  private readonly words = new Map<Sku, Word>();",
      ],
      [
        `    if (!Number.isSafeInteger(quantity) || quantity < 1) {
      throw new RangeError(\`Cannot add \${quantity}: expected a whole number from 1\`);
    }
    // Counted from what is known, so that a restart goes on where it was.
    const mine = [...this.added.keys()].filter((tag) => tag.startsWith(\`\${this.id} \`)).length;
    this.added.set(\`\${this.id} \${mine + 1}\`, { sku, quantity });`,
        `    if (!Number.isSafeInteger(quantity) || quantity < 1) throw new RangeError("Strange quantity");
    this.say(sku, (this.words.get(sku)?.quantity ?? 0) + quantity);`,
      ],
      [
        `    for (const [tag, added] of this.added) {
      if (added.sku === sku) this.removed.add(tag);
    }`,
        "    if (this.words.has(sku)) this.say(sku, 0);",
      ],
      [
        `    const contents = new Map<Sku, number>();
    for (const [tag, { sku, quantity }] of this.added) {
      if (!this.removed.has(tag)) contents.set(sku, (contents.get(sku) ?? 0) + quantity);
    }
    return contents;`,
        `    return new Map(
      [...this.words].filter(([, word]) => word.quantity > 0).map(([sku, word]) => [
        sku,
        word.quantity,
      ]),
    );`,
      ],
      [
        `  state(): State {
    return { added: new Map(this.added), removed: new Set(this.removed) };`,
        `  state(): Map<Sku, Word> {
    return new Map(this.words);`,
      ],
      [
        `  merge(state: State): void {
    for (const [tag, added] of state.added) this.added.set(tag, added);
    for (const tag of state.removed) this.removed.add(tag);
  }`,
        `  merge(state: Map<Sku, Word>): void {
    for (const [sku, theirs] of state) {
      const mine = this.words.get(sku);
      const isLater = mine === undefined || theirs.time > mine.time ||
        (theirs.time === mine.time && theirs.by > mine.by);
      if (isLater) this.words.set(sku, theirs);
    }
  }

  private say(sku: Sku, quantity: number): void {
    const time = (this.words.get(sku)?.time ?? 0) + 1;
    this.words.set(sku, { time, by: this.id, quantity });
  }`,
      ],
    ],
  },
  letters_made_one: {
    fails: "names-apart",
    why: "It normalizes accented letters in names, so two different articles become one.",
    edits: [[
      "    this.added.set(`${this.id} ${mine + 1}`, { sku, quantity });",
      `    const name = typeof sku === "string" ? sku.normalize() : sku;
    this.added.set(\`\${this.id} \${mine + 1}\`, { sku: name, quantity });`,
    ]],
  },
  lists_what_is_gone: {
    fails: "removes-what-was-seen",
    why: "A removed article is still listed, with the quantity 0.",
    edits: [[
      "      if (!this.removed.has(tag)) contents.set(sku, (contents.get(sku) ?? 0) + quantity);",
      `      const left = this.removed.has(tag) ? 0 : quantity;
      contents.set(sku, (contents.get(sku) ?? 0) + left);`,
    ]],
  },
  long_cart_folds_lines: {
    fails: "removes-what-was-seen",
    why:
      "Once the cart has 64 lines, an add absorbs the own earlier line of that article under its new tag, so a concurrent remove misses it.",
    of: "variants/counted_lines",
    edits: [
      [
        "export class Cart {",
        `const FOLD_FROM = 64;

export class Cart {`,
      ],
      [
        "    this.lines.push({ node: this.id, serial, sku, quantity });",
        `    const at = this.lines.findIndex((line) => line.node === this.id && line.sku === sku);
    const [folded] = at >= 0 && this.lines.length >= FOLD_FROM ? this.lines.splice(at, 1) : [];
    this.lines.push({ node: this.id, serial, sku, quantity: quantity + (folded?.quantity ?? 0) });`,
      ],
    ],
  },
  loose_equality_on_remove: {
    fails: "names-apart",
    why:
      "remove compares articles with loose equality, so it also removes a different article of the other type.",
    of: "variants/no_tombstones",
    edits: [[
      "this.adds = this.adds.filter((add) => add.sku !== sku);",
      "this.adds = this.adds.filter((add) => add.sku != sku);",
    ]],
  },
  merge_adds_quantities: {
    fails: "merge-idempotent",
    why: "Merging counts an add again although the replica already has its tag.",
    edits: [[
      "    for (const [tag, added] of state.added) this.added.set(tag, added);",
      `    for (const [tag, { sku, quantity }] of state.added) {
      this.added.set(tag, { sku, quantity: quantity + (this.added.get(tag)?.quantity ?? 0) });
    }`,
    ]],
  },
  merge_replaces_adds: {
    fails: "keeps-adds",
    why: "Merging replaces the adds with the other replica's.",
    edits: [[
      "  merge(state: State): void {",
      `  merge(state: State): void {
    this.added.clear();`,
    ]],
  },
  merge_replaces_tombstones: {
    fails: "removes-what-was-seen",
    why:
      "Merging replaces the removed tags with the other replica's, so an old state undoes a remove.",
    edits: [[
      "    for (const [tag, added] of state.added) this.added.set(tag, added);",
      `    for (const [tag, added] of state.added) this.added.set(tag, added);
    this.removed.clear();`,
    ]],
  },
  merge_revives_adds: {
    fails: "removes-what-was-seen",
    why: "Merging takes over whether each add is removed, so an old state undoes a remove.",
    edits: [[
      "    for (const [tag, added] of state.added) this.added.set(tag, added);",
      `    for (const [tag, added] of state.added) this.added.set(tag, added);
    for (const tag of state.added.keys()) this.removed.delete(tag);`,
    ]],
  },
  merges_versions_first: {
    fails: "quantities-add-up",
    why:
      "It merges the version vectors first, so new adds look like old ones that were removed here.",
    edits: [
      [
        "type Sku = string | number;",
        `type NodeId = string;
type Sku = string | number;`,
      ],
      [
        `interface Added {
  readonly sku: Sku;
  readonly quantity: number;`,
        `type Add = readonly [node: NodeId, number: number, sku: Sku, quantity: number];
interface State {
  readonly seen: Map<NodeId, number>;
  readonly adds: readonly Add[];`,
      ],
      [
        `/** Every add under its tag, and the tags that were removed. Both only grow. */
export interface State {
  readonly added: Map<string, Added>;
  readonly removed: Set<string>;
}

`,
        "",
      ],
      [
        `  private readonly added = new Map<string, Added>();
  private readonly removed = new Set<string>();`,
        `  private readonly seen = new Map<NodeId, number>();
  private adds: readonly Add[] = [];`,
      ],
      [
        "constructor(private readonly id: string) {}",
        "constructor(private readonly id: NodeId) {}",
      ],
      [
        `    if (!Number.isSafeInteger(quantity) || quantity < 1) {
      throw new RangeError(\`Cannot add \${quantity}: expected a whole number from 1\`);
    }
    // Counted from what is known, so that a restart goes on where it was.
    const mine = [...this.added.keys()].filter((tag) => tag.startsWith(\`\${this.id} \`)).length;
    this.added.set(\`\${this.id} \${mine + 1}\`, { sku, quantity });`,
        `    if (!Number.isSafeInteger(quantity) || quantity < 1) throw new RangeError(\`Not \${quantity}\`);
    const number = this.lastOf(this.id) + 1;
    this.seen.set(this.id, number);
    this.adds = [...this.adds, [this.id, number, sku, quantity]];`,
      ],
      [
        `    for (const [tag, added] of this.added) {
      if (added.sku === sku) this.removed.add(tag);
    }`,
        "    this.adds = this.adds.filter((add) => add[2] !== sku);",
      ],
      [
        `    for (const [tag, { sku, quantity }] of this.added) {
      if (!this.removed.has(tag)) contents.set(sku, (contents.get(sku) ?? 0) + quantity);`,
        `    for (const [, , sku, quantity] of this.adds) {
      contents.set(sku, (contents.get(sku) ?? 0) + quantity);`,
      ],
      [
        "return { added: new Map(this.added), removed: new Set(this.removed) };",
        "return { seen: new Map(this.seen), adds: this.adds };",
      ],
      [
        `  merge(state: State): void {
    for (const [tag, added] of state.added) this.added.set(tag, added);
    for (const tag of state.removed) this.removed.add(tag);
  }
}`,
        `  merge({ seen, adds }: State): void {
    for (const [node, number] of seen) this.seen.set(node, Math.max(number, this.lastOf(node)));
    const theirs = new Set(adds.map(([node, number]) => \`\${node} \${number}\`));
    const kept = this.adds.filter(([node, number]) =>
      theirs.has(\`\${node} \${number}\`) || number > (seen.get(node) ?? 0)
    );
    const news = adds.filter(([node, number]) => number > this.lastOf(node));
    this.adds = [...kept, ...news];
  }

  private lastOf(node: NodeId): number {
    return this.seen.get(node) ?? 0;
  }
}`,
      ],
    ],
  },
  missing_is_removed: {
    fails: "quantities-add-up",
    why:
      "An add that the other replica does not have counts as removed, even if it never arrived there.",
    edits: [[
      "  merge(state: State): void {",
      `  merge(state: State): void {
    for (const tag of this.added.keys()) {
      if (!state.added.has(tag) && state.added.size > 0) this.removed.add(tag);
    }`,
    ]],
  },
  more_under_the_same_tag: {
    fails: "converges",
    why:
      "A second add of an article changes the quantity under the first tag, so the result depends on what arrives last.",
    edits: [[
      `    }
    // Counted from what is known, so that a restart goes on where it was.`,
      `    }
    for (const [tag, added] of this.added) {
      if (added.sku !== sku || this.removed.has(tag) || !tag.startsWith(\`\${this.id} \`)) continue;
      this.added.set(tag, { sku, quantity: added.quantity + quantity });
      return;
    }
    // Counted from what is known, so that a restart goes on where it was.`,
    ]],
  },
  name_and_number_glued: {
    fails: "quantities-add-up",
    why:
      "Tags join name and number without a separator, so the eleventh add of n1 has the same tag as the first of n11.",
    edits: [[
      `    const mine = [...this.added.keys()].filter((tag) => tag.startsWith(\`\${this.id} \`)).length;
    this.added.set(\`\${this.id} \${mine + 1}\`, { sku, quantity });`,
      `    const mine = [...this.added.keys()].filter((tag) => tag.startsWith(this.id)).length;
    this.added.set(\`\${this.id}\${mine + 1}\`, { sku, quantity });`,
    ]],
  },
  name_within_the_tag: {
    fails: "names-apart",
    why:
      "It reads the article's name from the tag, up to the first colon, but names may contain colons.",
    edits: [
      [
        `    // Counted from what is known, so that a restart goes on where it was.
    const mine = [...this.added.keys()].filter((tag) => tag.startsWith(\`\${this.id} \`)).length;
    this.added.set(\`\${this.id} \${mine + 1}\`, { sku, quantity });`,
        `    const mine = [...this.added.keys()].filter((tag) => tag.endsWith(\` \${this.id}\`)).length;
    this.added.set(\`\${sku}:\${mine + 1} \${this.id}\`, { sku, quantity });`,
      ],
      [
        "      if (!this.removed.has(tag)) contents.set(sku, (contents.get(sku) ?? 0) + quantity);",
        `      const name = typeof sku === "string" ? tag.split(":")[0] : sku;
      if (!this.removed.has(tag)) contents.set(name, (contents.get(name) ?? 0) + quantity);`,
      ],
    ],
  },
  names_as_text: {
    fails: "names-apart",
    why: `Names are converted to text, so 1 and "1" become one article.`,
    edits: [[
      "      if (!this.removed.has(tag)) contents.set(sku, (contents.get(sku) ?? 0) + quantity);",
      `      const name = String(sku);
      if (!this.removed.has(tag)) contents.set(name, (contents.get(name) ?? 0) + quantity);`,
    ]],
  },
  numbers_become_text: {
    fails: "names-apart",
    why: `Adds and removes convert names to text, so 1 and "1" become one article.`,
    edits: [
      [
        "this.added.set(`${this.id} ${mine + 1}`, { sku, quantity });",
        "this.added.set(`${this.id} ${mine + 1}`, { sku: String(sku), quantity });",
      ],
      [
        "if (added.sku === sku) this.removed.add(tag);",
        "if (added.sku === String(sku)) this.removed.add(tag);",
      ],
    ],
  },
  numbers_begin_anew: {
    fails: "survives-restart",
    why:
      "The number of the next tag starts at 1 again after a crash, so an old tombstone hides the next add.",
    edits: [
      [
        "  private readonly removed = new Set<string>();",
        `  private readonly removed = new Set<string>();
  private count = 0;`,
      ],
      [
        `    // Counted from what is known, so that a restart goes on where it was.
    const mine = [...this.added.keys()].filter((tag) => tag.startsWith(\`\${this.id} \`)).length;
    this.added.set(\`\${this.id} \${mine + 1}\`, { sku, quantity });`,
        "    this.added.set(`${this.id} ${++this.count}`, { sku, quantity });",
      ],
    ],
  },
  numbers_in_32_bits: {
    fails: "names-apart",
    why: "Names that are numbers are cut to 32 bits.",
    edits: [[
      "    this.added.set(`${this.id} ${mine + 1}`, { sku, quantity });",
      `    const name = typeof sku === "number" ? sku | 0 : sku;
    this.added.set(\`\${this.id} \${mine + 1}\`, { sku: name, quantity });`,
    ]],
  },
  older_row_loses_remove: {
    fails: "removes-what-was-seen",
    why: "A row with fewer added units is skipped as old, together with its remove.",
    of: "variants/added_and_removed_meters",
    edits: [[
      "      meters.added = Math.max(meters.added, added);",
      `      if (added < meters.added) continue;
      meters.added = added;`,
    ]],
  },
  one_cart_for_all: {
    fails: "nothing-shared",
    why: "The removed tags are a variable of the module, so all replicas in a process share them.",
    edits: [
      [
        "export class Cart {",
        `const everywhere = new Set<string>();

export class Cart {`,
      ],
      ["private readonly removed = new Set<string>();", "private readonly removed = everywhere;"],
    ],
  },
  one_for_each_add: {
    fails: "holds-alone",
    why: "Every add counts as one piece, whatever its quantity.",
    edits: [[
      "      if (!this.removed.has(tag)) contents.set(sku, (contents.get(sku) ?? 0) + quantity);",
      `      if (!this.removed.has(tag)) {
        contents.set(sku, (contents.get(sku) ?? 0) + Math.min(quantity, 1));
      }`,
    ]],
  },
  one_list_of_adds_for_all: {
    fails: "nothing-shared",
    why: "The adds are a variable of the module, so all replicas in a process share them.",
    edits: [[
      `export class Cart {
  private readonly added = new Map<string, Added>();`,
      `const allAdded = new Map<string, Added>();

export class Cart {
  private readonly added = allAdded;`,
    ]],
  },
  quantities_as_text: {
    fails: "holds-alone",
    why: "It returns the quantities as strings.",
    edits: [[
      "    return contents;",
      "    return new Map([...contents].map(([sku, sum]) => [sku, String(sum) as never]));",
    ]],
  },
  quantities_wrap: {
    fails: "quantities-add-up",
    why: "Merged quantities are cut to 32 bits.",
    edits: [[
      "    for (const [tag, added] of state.added) this.added.set(tag, added);",
      `    for (const [tag, { sku, quantity }] of state.added) {
      this.added.set(tag, { sku, quantity: quantity >>> 0 });
    }`,
    ]],
  },
  reading_tidies_up: {
    fails: "reading",
    why:
      "Reading the contents deletes removed adds and their tombstones, so an old state brings them back.",
    edits: [[
      `    }
    return contents;`,
      `    }
    for (const tag of this.removed) {
      if (this.added.delete(tag)) this.removed.delete(tag);
    }
    return contents;`,
    ]],
  },
  refuses_largest_quantity: {
    fails: "no-exception",
    why: "It rejects the largest safe integer, which is a valid quantity.",
    edits: [[
      "if (!Number.isSafeInteger(quantity) || quantity < 1) {",
      "if (!Number.isSafeInteger(quantity) || quantity < 1 || quantity >= Number.MAX_SAFE_INTEGER) {",
    ]],
  },
  remembers_a_hundred_removes: {
    fails: "removes-what-was-seen",
    why: "It keeps only the last hundred tombstones, so an old state brings earlier adds back.",
    edits: [
      [
        "/** Every add under its tag, and the tags that were removed. Both only grow. */",
        "/** Every add under its tag, and the tags that were removed. */",
      ],
      [
        "export class Cart {",
        `const REMOVED_MAX = 100;

export class Cart {`,
      ],
      [
        "  private readonly removed = new Set<string>();",
        `  private readonly removed = new Set<string>();
  private written = 0;`,
      ],
      [
        `    // Counted from what is known, so that a restart goes on where it was.
    const mine = [...this.added.keys()].filter((tag) => tag.startsWith(\`\${this.id} \`)).length;
    this.added.set(\`\${this.id} \${mine + 1}\`, { sku, quantity });`,
        `    do this.written += 1; while (this.isTaken(\`\${this.id} \${this.written}\`));
    this.added.set(\`\${this.id} \${this.written}\`, { sku, quantity });`,
      ],
      ["if (added.sku === sku) this.removed.add(tag);", "if (added.sku === sku) this.bury(tag);"],
      [
        `    for (const [tag, { sku, quantity }] of this.added) {
      if (!this.removed.has(tag)) contents.set(sku, (contents.get(sku) ?? 0) + quantity);`,
        `    for (const { sku, quantity } of this.added.values()) {
      contents.set(sku, (contents.get(sku) ?? 0) + quantity);`,
      ],
      [
        `    for (const [tag, added] of state.added) this.added.set(tag, added);
    for (const tag of state.removed) this.removed.add(tag);
  }
}`,
        `    for (const tag of state.removed) this.bury(tag);
    for (const [tag, added] of state.added) {
      if (!this.removed.has(tag)) this.added.set(tag, added);
    }
  }

  private isTaken(tag: string): boolean {
    return this.added.has(tag) || this.removed.has(tag);
  }

  private bury(tag: string): void {
    this.added.delete(tag);
    this.removed.add(tag);
    for (const oldest of this.removed) {
      if (this.removed.size > REMOVED_MAX) this.removed.delete(oldest);
    }
  }
}`,
      ],
    ],
  },
  remembers_a_thousand_removes: {
    fails: "merge-inflationary",
    why:
      "It forgets the oldest removed adds once there are 1,000, so an old state brings them back.",
    edits: [[
      "    for (const tag of state.removed) this.removed.add(tag);",
      `    for (const tag of state.removed) this.removed.add(tag);
    for (const tag of [...this.removed].slice(0, -1_000)) {
      this.removed.delete(tag);
      this.added.delete(tag);
    }`,
    ]],
  },
  remove_compares_loosely: {
    fails: "names-apart",
    why: "A remove compares loosely, so removing 0 also removes the empty name.",
    of: "variants/missing_means_removed",
    edits: [[
      "this.lines = this.lines.filter((line) => line.sku !== sku);",
      "this.lines = this.lines.filter((line) => line.sku != sku);",
    ]],
  },
  remove_counts_down: {
    fails: "keeps-adds",
    why:
      "Each article has a counter, and a remove subtracts what it sees, so two concurrent removes subtract it twice.",
    edits: [
      [
        `interface Added {
  readonly sku: Sku;
  readonly quantity: number;`,
        `interface Counts {
  readonly up: Map<string, number>;
  readonly down: Map<string, number>;`,
      ],
      [
        `/** Every add under its tag, and the tags that were removed. Both only grow. */
export interface State {
  readonly added: Map<string, Added>;
  readonly removed: Set<string>;
}

`,
        "",
      ],
      [
        `  private readonly added = new Map<string, Added>();
  private readonly removed = new Set<string>();`,
        "  private readonly counters = new Map<Sku, Counts>();",
      ],
      [
        `    if (!Number.isSafeInteger(quantity) || quantity < 1) {
      throw new RangeError(\`Cannot add \${quantity}: expected a whole number from 1\`);
    }
    // Counted from what is known, so that a restart goes on where it was.
    const mine = [...this.added.keys()].filter((tag) => tag.startsWith(\`\${this.id} \`)).length;
    this.added.set(\`\${this.id} \${mine + 1}\`, { sku, quantity });`,
        `    if (!Number.isSafeInteger(quantity) || quantity < 1) throw new RangeError("Strange quantity");
    grow(this.counter(sku).up, this.id, quantity);`,
      ],
      [
        `    for (const [tag, added] of this.added) {
      if (added.sku === sku) this.removed.add(tag);
    }`,
        `    const counter = this.counter(sku);
    grow(counter.down, this.id, Math.max(0, sum(counter.up) - sum(counter.down)));`,
      ],
      [
        `    for (const [tag, { sku, quantity }] of this.added) {
      if (!this.removed.has(tag)) contents.set(sku, (contents.get(sku) ?? 0) + quantity);`,
        `    for (const [sku, { up, down }] of this.counters) {
      if (sum(up) > sum(down)) contents.set(sku, sum(up) - sum(down));`,
      ],
      [
        `  state(): State {
    return { added: new Map(this.added), removed: new Set(this.removed) };`,
        `  state(): Map<Sku, Counts> {
    return new Map(
      [...this.counters].map(([sku, { up, down }]) => [sku, {
        up: new Map(up),
        down: new Map(down),
      }]),
    );`,
      ],
      [
        `  merge(state: State): void {
    for (const [tag, added] of state.added) this.added.set(tag, added);
    for (const tag of state.removed) this.removed.add(tag);
  }
}
`,
        `  merge(state: Map<Sku, Counts>): void {
    for (const [sku, theirs] of state) {
      const mine = this.counter(sku);
      keepLarger(mine.up, theirs.up);
      keepLarger(mine.down, theirs.down);
    }
  }

  private counter(sku: Sku): Counts {
    let counter = this.counters.get(sku);
    if (counter === undefined) {
      counter = { up: new Map(), down: new Map() };
      this.counters.set(sku, counter);
    }
    return counter;
  }
}

function grow(counts: Map<string, number>, id: string, by: number): void {
  counts.set(id, (counts.get(id) ?? 0) + by);
}

function sum(counts: Map<string, number>): number {
  return [...counts.values()].reduce((total, count) => total + count, 0);
}

function keepLarger(mine: Map<string, number>, theirs: Map<string, number>): void {
  for (const [id, count] of theirs) mine.set(id, Math.max(mine.get(id) ?? 0, count));
}
`,
      ],
    ],
  },
  remove_empties_cart: {
    fails: "holds-alone",
    why: "A remove removes the adds of all articles.",
    edits: [[
      `  remove(sku: Sku): void {
    for (const [tag, added] of this.added) {
      if (added.sku === sku) this.removed.add(tag);
    }`,
      `  remove(_sku: Sku): void {
    for (const tag of this.added.keys()) this.removed.add(tag);`,
    ]],
  },
  remove_mark_in_32_bits: {
    fails: "removes-what-was-seen",
    why:
      "A remove stores its mark as an unsigned 32-bit number, so a large quantity is not removed.",
    of: "variants/added_and_removed_marks",
    edits: [[
      "for (const marks of this.articles.get(sku)?.values() ?? []) marks.removed = marks.added;",
      "for (const marks of this.articles.get(sku)?.values() ?? []) marks.removed = marks.added >>> 0;",
    ]],
  },
  remove_of_nothing_blocks: {
    fails: "keeps-adds",
    why: "Removing an article that is not in the cart hides an add that arrives later.",
    edits: [
      [
        "  private readonly removed = new Set<string>();",
        `  private readonly removed = new Set<string>();
  private readonly unseen = new Set<Sku>();`,
      ],
      [
        `    }
  }`,
        `    }
    if (!this.contents().has(sku)) this.unseen.add(sku);
  }`,
      ],
      [
        "    for (const [tag, added] of state.added) this.added.set(tag, added);",
        `    for (const [tag, added] of state.added) {
      const isNew = !this.added.has(tag);
      this.added.set(tag, added);
      if (isNew && this.unseen.delete(added.sku)) this.removed.add(tag);
    }`,
      ],
    ],
  },
  remove_wins: {
    fails: "keeps-adds",
    why:
      "When a remove arrives, it removes all known adds of the article, even those that it had not seen.",
    edits: [[
      "    for (const tag of state.removed) this.removed.add(tag);",
      `    for (const tag of state.removed) {
      if (this.removed.has(tag)) continue;
      const sku = this.added.get(tag)!.sku;
      this.removed.add(tag);
      this.remove(sku);
    }`,
    ]],
  },
  removed_for_ever: {
    fails: "takes-it-again",
    why:
      "It remembers removed articles by name, so they can never be added again. This is a two-phase set.",
    edits: [
      [
        `    for (const [tag, added] of this.added) {
      if (added.sku === sku) this.removed.add(tag);
    }`,
        "    this.removed.add(`${typeof sku} ${sku}`);",
      ],
      [
        `    for (const [tag, { sku, quantity }] of this.added) {
      if (!this.removed.has(tag)) contents.set(sku, (contents.get(sku) ?? 0) + quantity);`,
        `    for (const { sku, quantity } of this.added.values()) {
      if (this.removed.has(\`\${typeof sku} \${sku}\`)) continue;
      contents.set(sku, (contents.get(sku) ?? 0) + quantity);`,
      ],
    ],
  },
  removes_one_add: {
    fails: "holds-alone",
    why: "A remove removes only one add of the article.",
    edits: [[
      "      if (added.sku === sku) this.removed.add(tag);",
      `      if (added.sku !== sku || this.removed.has(tag)) continue;
      this.removed.add(tag);
      return;`,
    ]],
  },
  removes_own_adds_only: {
    fails: "removes-what-was-seen",
    why: "A remove removes only the adds of this replica, and keeps those of others.",
    edits: [[
      "if (added.sku === sku) this.removed.add(tag);",
      "if (added.sku === sku && tag.startsWith(`${this.id} `)) this.removed.add(tag);",
    ]],
  },
  removes_what_looks_alike: {
    fails: "names-apart",
    why: `A remove compares names with ==, which treats 1 and "1" as equal.`,
    edits: [[
      "if (added.sku === sku) this.removed.add(tag);",
      "if (added.sku == sku) this.removed.add(tag);",
    ]],
  },
  same_counts_same_state: {
    fails: "removes-what-was-seen",
    why:
      "It skips a state with the same counts and the same number of lines, although each side may have removed another line.",
    of: "variants/counted_lines",
    edits: [[
      "  merge({ lines, seen }: State): void {",
      `  merge({ lines, seen }: State): void {
    const isLevel = seen.size === this.seen.size &&
      [...seen].every(([node, count]) => this.seen.get(node) === count);
    if (isLevel && lines.length === this.lines.length) return;`,
    ]],
  },
  shows_two_hundred_articles: {
    fails: "merge-inflationary",
    why: "It lists at most 200 articles.",
    edits: [["    return contents;", "    return new Map([...contents].slice(0, 200));"]],
  },
  shows_what_is_gone: {
    fails: "removes-what-was-seen",
    why: "The contents list removed articles with the quantity 0.",
    edits: [[
      "      if (!this.removed.has(tag)) contents.set(sku, (contents.get(sku) ?? 0) + quantity);",
      `      const more = this.removed.has(tag) ? 0 : quantity;
      contents.set(sku, (contents.get(sku) ?? 0) + more);`,
    ]],
  },
  skips_dominated_state: {
    fails: "removes-what-was-seen",
    why:
      "merge skips a state whose version vector is strictly older, though that state may contain a new remove.",
    of: "variants/no_tombstones",
    edits: [[
      "  merge(state: State): void {",
      `  merge(state: State): void {
    const isCovered = [...state.seen].every(([node, count]) => count <= (this.seen.get(node) ?? 0));
    const isAhead = [...this.seen].some(([node, count]) => count > (state.seen.get(node) ?? 0));
    if (isCovered && isAhead) return;`,
    ]],
  },
  strictly_older_state_skipped: {
    fails: "removes-what-was-seen",
    why: "A state that is behind for every replica is skipped, though it may carry a remove.",
    of: "variants/dots_without_tombstones",
    edits: [[
      "  merge(state: State): void {",
      `  merge(state: State): void {
    if ([...state.counted].every(([node, count]) => count < (this.counted.get(node) ?? 0))) return;`,
    ]],
  },
  sums_in_an_object: {
    fails: "names-apart",
    why: "The sums are in an ordinary object, which has a __proto__ and a constructor already.",
    edits: [
      [
        "    const contents = new Map<Sku, number>();",
        `    // deno-lint-ignore no-explicit-any
    const sums: any = {};`,
      ],
      [
        "if (!this.removed.has(tag)) contents.set(sku, (contents.get(sku) ?? 0) + quantity);",
        "if (!this.removed.has(tag)) sums[sku] = (sums[sku] ?? 0) + quantity;",
      ],
      [
        "    return contents;",
        `    return new Map(
      [...this.added.values()]
        .filter(({ sku }) => Object.hasOwn(sums, sku))
        .map(({ sku }) => [sku, sums[sku]]),
    );`,
      ],
    ],
  },
  sums_saturate: {
    fails: "quantities-add-up",
    why: "A sum of quantities stops at 2^48.",
    edits: [[
      "(contents.get(sku) ?? 0) + quantity)",
      "contents.has(sku) ? Math.min(2 ** 48, contents.get(sku)! + quantity) : quantity)",
    ]],
  },
  tag_is_replica_and_name: {
    fails: "takes-it-again",
    why:
      "Each replica has one tag for an article. Once that is removed, so are the replica's later adds.",
    edits: [[
      `    // Counted from what is known, so that a restart goes on where it was.
    const mine = [...this.added.keys()].filter((tag) => tag.startsWith(\`\${this.id} \`)).length;
    this.added.set(\`\${this.id} \${mine + 1}\`, { sku, quantity });`,
      `    const tag = \`\${this.id} \${typeof sku} \${sku}\`;
    const before = this.added.get(tag)?.quantity ?? 0;
    this.added.set(tag, { sku, quantity: before + quantity });`,
    ]],
  },
  tag_is_the_name: {
    fails: "quantities-add-up",
    why:
      "The tag is the article's name, so a second add replaces the first, and a remove is final.",
    edits: [[
      `    // Counted from what is known, so that a restart goes on where it was.
    const mine = [...this.added.keys()].filter((tag) => tag.startsWith(\`\${this.id} \`)).length;
    this.added.set(\`\${this.id} \${mine + 1}\`, { sku, quantity });`,
      "    this.added.set(JSON.stringify(sku), { sku, quantity });",
    ]],
  },
  tag_is_the_replica: {
    fails: "holds-alone",
    why: "Each replica has a single tag, so a second add overwrites the first.",
    edits: [[
      `    // Counted from what is known, so that a restart goes on where it was.
    const mine = [...this.added.keys()].filter((tag) => tag.startsWith(\`\${this.id} \`)).length;
    this.added.set(\`\${this.id} \${mine + 1}\`, { sku, quantity });`,
      "    this.added.set(this.id, { sku, quantity });",
    ]],
  },
  tag_without_separator: {
    fails: "removes-what-was-seen",
    why:
      "Tags join name and number directly, so a live add of n11 keeps a removed add of n1 in the cart.",
    of: "variants/counted_lines",
    edits: [["return `${node}:${serial}`;", "return `${node}${serial}`;"]],
  },
  tag_without_the_replica: {
    fails: "quantities-add-up",
    why: "Tags do not contain the replica's name, so adds at two replicas get the same tag.",
    edits: [
      ["constructor(private readonly id: string) {}", "constructor(_id: string) {}"],
      [
        `    // Counted from what is known, so that a restart goes on where it was.
    const mine = [...this.added.keys()].filter((tag) => tag.startsWith(\`\${this.id} \`)).length;
    this.added.set(\`\${this.id} \${mine + 1}\`, { sku, quantity });`,
        "    this.added.set(String(this.added.size + 1), { sku, quantity });",
      ],
    ],
  },
  tags_of_one_byte: {
    fails: "quantities-add-up",
    why: "Tags are random numbers below 64, so two adds soon get the same one.",
    edits: [
      [
        "constructor(private readonly id: string) {}",
        "constructor(_id: string, private readonly random: () => number) {}",
      ],
      [
        `    // Counted from what is known, so that a restart goes on where it was.
    const mine = [...this.added.keys()].filter((tag) => tag.startsWith(\`\${this.id} \`)).length;
    this.added.set(\`\${this.id} \${mine + 1}\`, { sku, quantity });`,
        "    this.added.set(String(Math.floor(this.random() * 64)), { sku, quantity });",
      ],
    ],
  },
  tombstone_is_the_name: {
    fails: "takes-it-again",
    why: "A remove of an article in the cart records its name, which also hides all later adds.",
    edits: [
      [
        `    for (const [tag, added] of this.added) {
      if (added.sku === sku) this.removed.add(tag);
    }`,
        "    if (this.contents().has(sku)) this.removed.add(JSON.stringify(sku));",
      ],
      [
        `    for (const [tag, { sku, quantity }] of this.added) {
      if (!this.removed.has(tag)) contents.set(sku, (contents.get(sku) ?? 0) + quantity);`,
        `    for (const { sku, quantity } of this.added.values()) {
      if (this.removed.has(JSON.stringify(sku))) continue;
      contents.set(sku, (contents.get(sku) ?? 0) + quantity);`,
      ],
    ],
  },
  tombstone_used_once: {
    fails: "removes-what-was-seen",
    why:
      "A tombstone is deleted together with its add, so an old state that arrives later brings the add back.",
    edits: [[
      "    for (const tag of state.removed) this.removed.add(tag);",
      `    for (const tag of state.removed) {
      if (!this.added.delete(tag)) this.removed.add(tag);
    }`,
    ]],
  },
  tombstones_forgotten_early: {
    fails: "removes-what-was-seen",
    why:
      "It keeps only the last ten tombstones, although an older state with these adds may still arrive.",
    edits: [
      [
        "  readonly removed: Set<string>;",
        `  readonly removed: Set<string>;
  readonly count: readonly [string, number];`,
      ],
      [
        "  private readonly removed = new Set<string>();",
        `  private readonly removed = new Set<string>();
  private count = 0;`,
      ],
      [
        `    // Counted from what is known, so that a restart goes on where it was.
    const mine = [...this.added.keys()].filter((tag) => tag.startsWith(\`\${this.id} \`)).length;
    this.added.set(\`\${this.id} \${mine + 1}\`, { sku, quantity });`,
        "    this.added.set(`${this.id} ${++this.count}`, { sku, quantity });",
      ],
      [
        `    }
  }`,
        `    }
    for (const tag of this.removed) {
      if (this.removed.size <= 10) break;
      this.removed.delete(tag);
      this.added.delete(tag);
    }
  }`,
      ],
      [
        "    return { added: new Map(this.added), removed: new Set(this.removed) };",
        `    return {
      added: new Map(this.added),
      removed: new Set(this.removed),
      count: [this.id, this.count],
    };`,
      ],
      [
        "  merge(state: State): void {",
        `  merge(state: State): void {
    if (state.count[0] === this.id) this.count = Math.max(this.count, state.count[1]);`,
      ],
      [
        "    for (const tag of state.removed) this.removed.add(tag);",
        `    for (const tag of state.removed) this.removed.add(tag);
    for (const tag of this.removed) {
      if (this.removed.size <= 10) break;
      this.removed.delete(tag);
      this.added.delete(tag);
    }`,
      ],
    ],
  },
  tombstones_stay_at_home: {
    fails: "removes-what-was-seen",
    why: "Merging ignores removed tags, so other replicas never learn of a remove.",
    edits: [[
      `    for (const tag of state.removed) this.removed.add(tag);
`,
      "",
    ]],
  },
  trims_names: {
    fails: "names-apart",
    why: "It removes spaces at the start and end of a name, so two articles become one.",
    edits: [[
      "    this.added.set(`${this.id} ${mine + 1}`, { sku, quantity });",
      `    this.added.set(\`\${this.id} \${mine + 1}\`, {
      sku: typeof sku === "string" ? sku.trim() : sku,
      quantity,
    });`,
    ]],
  },
  union_of_both: {
    fails: "removes-what-was-seen",
    why:
      "A remove deletes the add without a tombstone, so a replica that still has the add brings it back.",
    edits: [[
      "if (added.sku === sku) this.removed.add(tag);",
      "if (added.sku === sku) this.added.delete(tag);",
    ]],
  },
  tags_reserved_one_late: {
    fails: "survives-restart",
    why: "It reserves twenty tags at a time, but only after it has used a twenty-first.",
    edits: [
      [
        "  constructor(",
        `  private readonly reserved = new Map<string, number>();
  private used: number | undefined;

  constructor(`,
      ],
      [
        "    const mine = [...this.added.keys()].filter((tag) => tag.startsWith(`${this.id} `)).length;",
        `    const limit = this.reserved.get(this.id) ?? 0;
    if (this.used === undefined || this.used > limit) this.reserved.set(this.id, limit + 20);
    const mine = this.used ?? limit;
    this.used = mine + 1;`,
      ],
      ["return { added:", "return { reserved: new Map(this.reserved), added:"],
      [
        "  merge(state: State): void {",
        `  merge(state: State): void {
    for (const [id, limit] of state.reserved) {
      this.reserved.set(id, Math.max(limit, this.reserved.get(id) ?? 0));
    }`,
      ],
    ],
  },
} satisfies Mutants;
