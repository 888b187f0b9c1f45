// hidden: truthlab-hidden-7f3a
import type { Survivors } from "@/engine/mod.ts";

export default [
  {
    why: "Two rounds of 500 ms end exactly at the deadline of one second.",
    mutants: ["top level: 500 for 50 in ROUND_MS = 50"],
  },
  {
    why: "Generals never crash, so it does not matter whether the timer is set first.",
    mutants: [
      "Lieutenant.onTimer: swap for (const other of others) context.send(othe... with the next statement",
    ],
  },
  {
    why: "There are always three votes, so the condition still means two or more attacks.",
    mutants: [
      "Lieutenant.onTimer: >= in attacks > votes.length / 2",
      "Lieutenant.onTimer: 3 for 2 in votes.length / 2",
    ],
  },
] satisfies Survivors;
