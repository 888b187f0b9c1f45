import type { Wording } from "@/engine/mod.ts";

export default {
  hints: [[
    "Turn both into strings so that\nyou can compare them:",
    "A `frozenset` can be a key,\nand it ignores the order of arrival:",
  ]],
} satisfies Wording;
