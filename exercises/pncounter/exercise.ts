import type { Exercise } from "@/engine/mod.ts";
import { CRDT_HINTS } from "@/engine/replicated/mod.ts";

export default {
  title: "A counter that goes up and down",
  unit: "CRDTs",
  order: 2,
  summary: "Count up and down on all replicas at once without losing an update.",
  minutes: 30,
  needs: ["gcounter"],
  continues: "gcounter",
  checkHints: {
    ...CRDT_HINTS,
    "counts-alone": [
      {
        when: ["large number"],
        text:
          "This run has a very large amount. Is all of it counted, without rounding it or cutting off bits?",
      },
      "Add up the increments and the decrements by hand. Does your state hold both sums, and is the value their difference, even below zero?",
    ],
    "counts-all": [
      {
        when: ["crash"],
        text:
          "A restarted replica gets its counts back only through `merge`. Does its next update continue from them?",
      },
      {
        when: ["large number"],
        text:
          "This run has very large counts. At which call does a number in your state first lose digits, or fail to grow?",
      },
      "Work out by hand the increments and decrements under each replica's full name: both only grow. At which call does your state or your value first differ?",
    ],
    "below-zero":
      "Nothing may stop the value at 0. Look for a check that does, or for a count that decreases.",
    "converges":
      "Can `merge` always tell which of two entries for one replica is newer, even after a decrement?",
    "refuses":
      "Check the amount in both `increment` and `decrement`, before you change anything. If it is invalid, throw a `RangeError`.",
    "survives-restart": [
      {
        when: ["crash"],
        text:
          "After a restart, a new object gets its own earlier updates only through `merge`. Does `merge` take over both its increments and its decrements?",
      },
    ],
    "no-exception: RangeError|ValueError":
      "If your own check refused the update, it is too strict: 0 and `Number.MAX_SAFE_INTEGER` are valid amounts, and the value may go below zero.",
  },
} satisfies Exercise;
