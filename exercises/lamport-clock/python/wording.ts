import type { Wording } from "@/lib/wording.ts";

export default {
  task: [
    ["new LamportClock", "LamportClock"],
    ["Array.prototype.sort", "functools.cmp_to_key"],
  ],
  checkHints: {
    "answers":
      "`compare` must return a number on every path, and never `True`, `False` or `None`. A function that ends without `return` returns `None`.",
  },
} satisfies Wording;
