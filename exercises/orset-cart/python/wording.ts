import type { Wording } from "@/engine/mod.ts";

export default {
  task: [
    ["new Cart", "Cart"],
    ['`"__proto__"`, `"a:b"` or', '`"a:b"` or'],
    [
      "a safe integer of at least 1, `add` throws",
      "a whole number from 1 to `QUANTITY_MAX` (in `api.py`), `add` raises",
    ],
    ["at most `Number.MAX_SAFE_INTEGER`", "at most `QUANTITY_MAX`"],
  ],
  checkHints: {
    "names-apart":
      'Keep each article\'s name exactly as you got it. A dict keeps 1 and `"1"` apart, but `str`, f-strings and the keys of JSON do not.',
    "no-exception: RangeError|ValueError":
      "If your own check refused the update, it is too strict: every whole number from 1 to `QUANTITY_MAX` is valid.",
  },
} satisfies Wording;
