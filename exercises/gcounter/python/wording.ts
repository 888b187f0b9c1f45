import type { Wording } from "@/lib/wording.ts";

export default {
  task: [
    ["new GCounter", "GCounter"],
    [
      "`Number.MAX_SAFE_INTEGER`, `increment` throws",
      "`AMOUNT_MAX` (in `api.py`), `increment` raises",
    ],
    ["an object, a Map, an array or bigints", "a dict, a list, a tuple or a dataclass"],
    ["at most `Number.MAX_SAFE_INTEGER`", "at most `AMOUNT_MAX`"],
  ],
  checkHints: {
    "counts-alone":
      "Which entry does `increment` change on a new replica? If only large amounts go wrong, look for a bit mask or a float that loses digits.",
    "refuses":
      "Check the amount before you change anything, and raise a `ValueError`. `isinstance(amount, int)` rejects fractions, NaN and infinity, but not numbers that are negative or too large.",
    "no-exception: RangeError|ValueError":
      "If your own check refused the update, it is too strict: 0 and `AMOUNT_MAX` are valid amounts.",
  },
} satisfies Wording;
