import type { Wording } from "@/engine/mod.ts";

export default {
  task: [
    ["has two new types, so make", "has two new types. Import them, and make"],
    ["Add a field `matchIndex`", "In a subclass, add a field `match_index`"],
    ["both 0 at first.", "both 0 at first: a dataclass `Snapshot` works well."],
  ],
  hints: [["your array", "your list"]],
} satisfies Wording;
