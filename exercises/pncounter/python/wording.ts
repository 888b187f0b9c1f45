import type { Wording } from "@/engine/mod.ts";

export default {
  task: [
    ["new PNCounter", "PNCounter"],
    ["export a new", "add a new"],
    ["`Number.MAX_SAFE_INTEGER`", "`AMOUNT_MAX`"],
  ],
  hints: [["two objects", "two dicts"]],
  checkHints: {
    "no-exception: RangeError|ValueError":
      "If your own check refused the update, it is too strict: 0 and `AMOUNT_MAX` are valid amounts, and the value may go below zero.",
  },
} satisfies Wording;
