import { CRDT_HINTS } from "@/lib/check_hints/crdt_hints.ts";
import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "A counter that only grows",
  unit: "CRDTs",
  order: 1,
  summary: "Repair a replicated counter so that every click counts exactly once, on any server.",
  minutes: 15,
  points: 10,
  needs: [],
  checkHints: {
    ...CRDT_HINTS,
    "counts-alone": [
      {
        when: ["large number"],
        text:
          "This run has a very large amount. Does `increment` add all of it, without rounding it or cutting off bits?",
      },
      "`increment` adds its amount to this replica's own count. What is that count on a new replica?",
    ],
    "counts-all": [
      {
        when: ["crash"],
        text:
          "A restarted replica gets its counts back only through `merge`. Does it take over every count, including its own?",
      },
      {
        when: ["large number"],
        text:
          "This run has very large counts. Do they get through `increment`, `state()` and `merge` without losing digits?",
      },
      {
        when: ["similar ids"],
        text:
          "Every replica needs a count of its own. Can your program mix up two of the names in this run, or leave one out?",
      },
      "Work out by hand the newest count of each replica, and their sum. Where do your state or your value first differ from that?",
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
