import type { Wording } from "@/lib/wording.ts";

export default {
  task: [
    ["new PNCounter", "PNCounter"],
    [
      "`Number.MAX_SAFE_INTEGER`, `increment` and `decrement` throw",
      "`AMOUNT_MAX` (in `api.py`), `increment` and `decrement` raise",
    ],
    ["at most `Number.MAX_SAFE_INTEGER`", "at most `AMOUNT_MAX`"],
  ],
  checkHints: {
    "counts-alone":
      "Look at what `increment` and `decrement` change on a new replica, and at how `value` is computed. The result may be negative.",
    "refuses":
      "Check the amount in both `increment` and `decrement` before you change anything, and raise a `ValueError`. `isinstance(amount, int)` rejects fractions, NaN and infinity, but not numbers that are negative or too large.",
    "no-exception: RangeError|ValueError":
      "If your own check refused the update, it is too strict: 0 and `AMOUNT_MAX` are valid amounts, and the value may go below zero.",
  },
} satisfies Wording;
