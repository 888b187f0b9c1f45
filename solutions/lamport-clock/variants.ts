// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  news_opens_a_round: {
    why:
      "Time has two parts: news from another node opens a round, and other events are steps in it.",
    of: "variants/rounds_and_steps",
    edits: [
      [
        "type Stamp = readonly [round: number, step: number, node: string];",
        "export type Stamp = readonly [round: number, step: number, node: string];",
      ],
      [
        `function compareNames(one: string, other: string): number {
  return Number(one > other) - Number(one < other);`,
        `function compareNodes(one: string, other: string): number {
  if (one === other) return 0;
  return one < other ? -1 : 1;`,
      ],
      [
        "return one[0] - other[0] || one[1] - other[1] || compareNames(one[2], other[2]);",
        "return one[0] - other[0] || one[1] - other[1] || compareNodes(one[2], other[2]);",
      ],
    ],
  },
  sortable_text: {
    why:
      "A timestamp is a string that sorts correctly because it begins with its number of digits.",
    of: "variants/letter_counts_digits",
    edits: [
      [
        `/** Such as "b42@n1": "a" stands for one digit, "b" for two, and so on. */
export type Stamp = string;`,
        `/** A letter for the number of digits, the time, and the node: "b17@n3". */
type Stamp = string;`,
      ],
      [
        `  const size = "abcdefghijklmnop".charAt(digits.length - 1);
  return \`\${size}\${digits}@\${node}\`;`,
        `  const lengthLetter = String.fromCharCode("a".charCodeAt(0) + digits.length - 1);
  return \`\${lengthLetter}\${digits}@\${node}\`;`,
      ],
      [
        "if (stamp > this.latest) this.latest = stamp;",
        "if (compare(stamp, this.latest) > 0) this.latest = stamp;",
      ],
      [
        "  return Number(one > other) - Number(one < other);",
        `  if (one === other) return 0;
  return one < other ? -1 : 1;`,
      ],
    ],
  },
} satisfies Variants;
