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
} satisfies Variants;
