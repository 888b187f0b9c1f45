import type { Wording } from "@/lib/wording.ts";

export default {
  task: [
    ["new PNCounter", "PNCounter"],
    ["`checkAmount`", "`check_amount`"],
    ["throws", "raises"],
    ["`Number.MAX_SAFE_INTEGER`", "`AMOUNT_MAX`"],
  ],
  hints: [["two objects", "two dicts"]],
  checkHints: {
    "refuses":
      "Call the starter's `check_amount` first in both `increment` and `decrement`, before you change anything. It raises a `ValueError` for an invalid amount.",
    "no-exception: RangeError|ValueError":
      "If your own check refused the update, it is too strict: 0 and `AMOUNT_MAX` are valid amounts, and the value may go below zero.",
  },
} satisfies Wording;
