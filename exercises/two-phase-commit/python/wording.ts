import type { Wording } from "@/lib/wording.ts";

export default {
  task: [
    ["(from, ", "(sender, "],
  ],
  hints: [["a record", "a dataclass `Transaction`"]],
} satisfies Wording;
