// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  missing_means_removed: {
    why: "There are no tombstones: an add that a replica has counted but lacks was removed.",
    of: "variants/counted_lines",
    edits: [
      [
        `  readonly lines: readonly Line[];
  /** By replica: how many of its adds are known, removed or not. */
  readonly seen: ReadonlyMap<string, number>;`,
        `  /** By replica: how many of its adds were seen. */
  readonly seen: ReadonlyMap<string, number>;
  readonly lines: readonly Line[];`,
      ],
      ["return `${node}:${serial}`;", "return `${node}#${serial}`;"],
      [
        `function hasSeen(seen: State["seen"], { node, serial }: Line): boolean {
  return serial <= (seen.get(node) ?? 0);`,
        `function isNewTo(seen: ReadonlyMap<string, number>, { node, serial }: Line): boolean {
  return serial > (seen.get(node) ?? 0);`,
      ],
      [
        `  private lines: Line[] = [];
  private readonly seen = new Map<string, number>();`,
        `  private readonly seen = new Map<string, number>();
  private lines: Line[] = [];`,
      ],
      [
        "throw new RangeError(`Cannot add ${quantity}: expected a safe integer from 1`);",
        "throw new RangeError(`Cannot add ${quantity}`);",
      ],
      [
        "return { lines: this.lines.map((line) => ({ ...line })), seen: new Map(this.seen) };",
        "return { seen: new Map(this.seen), lines: this.lines.map((line) => ({ ...line })) };",
      ],
      ["merge({ lines, seen }: State): void {", "merge({ seen, lines }: State): void {"],
      [
        `    const kept = this.lines.filter((line) => theirTags.has(tagOf(line)) || !hasSeen(seen, line));
    const fresh = lines.filter((line) => !hasSeen(this.seen, line));
    this.lines = kept.concat(fresh.map((line) => ({ ...line })));`,
        `    const kept = this.lines.filter((line) => theirTags.has(tagOf(line)) || isNewTo(seen, line));
    const fresh = lines.filter((line) => isNewTo(this.seen, line));
    this.lines = [...kept, ...fresh.map((line) => ({ ...line }))];`,
      ],
    ],
  },
  random_tags: {
    why: "Draws random tags that are long enough to be unique.",
    edits: [
      [
        "constructor(private readonly id: string) {}",
        "constructor(_id: string, private readonly random: () => number) {}",
      ],
      [
        `    // Counted from what is known, so that a restart goes on where it was.
    const mine = [...this.added.keys()].filter((tag) => tag.startsWith(\`\${this.id} \`)).length;
    this.added.set(\`\${this.id} \${mine + 1}\`, { sku, quantity });`,
        `    const digits = Array.from(
      { length: 4 },
      () => Math.floor(this.random() * 2 ** 32).toString(36),
    );
    this.added.set(digits.join("-"), { sku, quantity });`,
      ],
    ],
  },
  removed_adds_deleted: {
    why: "Deletes removed adds, and keeps only their tags (tombstones).",
    edits: [
      [
        `    // Counted from what is known, so that a restart goes on where it was.
    const mine = [...this.added.keys()].filter((tag) => tag.startsWith(\`\${this.id} \`)).length;`,
        `    // Count the known tags, so that numbers continue after a restart.
    const mine =
      [...this.added.keys(), ...this.removed].filter((tag) => tag.startsWith(\`\${this.id} \`)).length;`,
      ],
      [
        "      if (added.sku === sku) this.removed.add(tag);",
        `      if (added.sku !== sku) continue;
      this.removed.add(tag);
      this.added.delete(tag);`,
      ],
      [
        `    for (const [tag, { sku, quantity }] of this.added) {
      if (!this.removed.has(tag)) contents.set(sku, (contents.get(sku) ?? 0) + quantity);`,
        `    for (const { sku, quantity } of this.added.values()) {
      contents.set(sku, (contents.get(sku) ?? 0) + quantity);`,
      ],
      [
        `    for (const [tag, added] of state.added) this.added.set(tag, added);
    for (const tag of state.removed) this.removed.add(tag);`,
        `    for (const tag of state.removed) {
      this.removed.add(tag);
      this.added.delete(tag);
    }
    for (const [tag, added] of state.added) {
      if (!this.removed.has(tag)) this.added.set(tag, added);
    }`,
      ],
    ],
  },
} satisfies Variants;
