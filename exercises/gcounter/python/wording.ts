import type { Wording } from "@/engine/mod.ts";

export default {
  task: [
    ["new GCounter", "GCounter"],
    ["`checkAmount`", "`check_amount`"],
    ["throws", "raises"],
    ["an object, a Map, an array or bigints", "a dict, a list, a tuple or a dataclass"],
    ["`Number.MAX_SAFE_INTEGER`", "`AMOUNT_MAX`"],
  ],
  hints: [
    ["`this.id`", "`self.id`"],
    ["is `Math.max(3, undefined)`?", "does `state[node]` do if the state lacks that name?"],
    ["the constructor,", "`__init__`,"],
    ["this.counts[node] ?? 0", "self.counts.get(node, 0)"],
    ["the constructor:", "`__init__`:"],
  ],
  checkHints: {
    "refuses":
      "Call the starter's `check_amount` first in `increment`, before you change anything. It raises a `ValueError` for an invalid amount.",
    "no-exception: RangeError|ValueError":
      "If your own check refused the update, it is too strict: 0 and `AMOUNT_MAX` are valid amounts.",
  },
} satisfies Wording;
