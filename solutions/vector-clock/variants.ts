// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  no_needless_copies: {
    why: "",
    edits: [
      [
        "/** How many events of each replica are known. A replica that is missing here counts as 0. */",
        `// \`merge\` returns its first argument if the second one adds nothing, and all new clocks are the
// same object.
/** How many events of each replica are known. A replica that is missing here counts as 0. */`,
      ],
      [
        `export function create(): Clock {
  return {};`,
        `const NOTHING: Clock = {};

export function create(): Clock {
  return NOTHING;`,
      ],
      [
        "export function merge(one: Clock, other: Clock): Clock {",
        `export function merge(one: Clock, other: Clock): Clock {
  if (Object.keys(other).every((name) => (one[name] ?? 0) >= other[name])) return one;`,
      ],
    ],
  },
} satisfies Variants;
