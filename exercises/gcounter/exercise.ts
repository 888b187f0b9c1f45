import type { Exercise } from "@/engine/mod.ts";
import { CRDT_HINTS } from "@/engine/replicated/mod.ts";

export default {
  title: "A counter that only grows",
  unit: "CRDTs",
  order: 1,
  summary: "Repair a replicated counter so that every click counts exactly once, on any server.",
  minutes: 15,
  needs: [],
  checkHints: {
    ...CRDT_HINTS,
    "counts-alone": [
      {
        when: ["large number"],
        text:
          "This run has a very large amount. Does `increment` add all of it, without rounding it or cutting off bits?",
      },
      "Look at this replica's own count before and after `increment`. Does it start at 0, grow by exactly the amount, and show up in the value?",
    ],
    "counts-all": [
      {
        when: ["crash", "fails on a restart"],
        text:
          "A restarted replica gets its counts back only through `merge`. Does it take over every count, including its own?",
      },
      {
        when: ["large number"],
        text:
          "This run has very large counts. Which call first gets one of them wrong: `increment`, `state()` or `merge`?",
      },
      "Work out by hand the newest count under each replica's full name, and their sum. At which call does your state or your value first differ?",
    ],
    "converges":
      "Look at the names that only one of the two states has. Both replicas must end with the same counts.",
    "refuses":
      "Call the starter's `checkAmount` first in `increment`, before you change anything. It throws a `RangeError` for an invalid amount.",
    "monotone":
      "An old state may arrive after a newer one. Which of the two counts does `merge` keep for each replica?",
    "survives-restart": [
      {
        when: ["crash"],
        text:
          "After a restart, a new object gets its own earlier count only through `merge`. Does `merge` take over that count, too?",
      },
    ],
    "no-exception: RangeError|ValueError":
      "If your own check refused the update, it is too strict: 0 and `Number.MAX_SAFE_INTEGER` are valid amounts.",
  },
} satisfies Exercise;
