import type { Wording } from "@/lib/wording.ts";

export default {
  hints: [[
    "Turn both into strings so that\nyou can compare them:",
    "A `frozenset` can be a key,\nand it ignores the order of arrival:",
  ]],
  checkHints: {
    "other-updates":
      "A node cannot know of an update that has not reached it. Compare a list only with lists of nodes that had exactly the same updates.",
  },
} satisfies Wording;
