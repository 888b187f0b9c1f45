import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "Lamport clocks",
  unit: "Clocks",
  order: 1,
  summary: "Put the events of many machines in one order, with every cause before its effect.",
  minutes: 25,
  needs: [],
  checkHints: {
    "one-node":
      "Look at the two timestamps. If the second number isn't larger, follow the clock through both calls; if it is, `compare` misreads it.",
    "one-message":
      "The receipt needs a larger number than both the message and your own clock. If it has one, does `compare` look at the numbers first?",
    "no-ties":
      "Two nodes can reach the same number. Does each timestamp have the name of the node that created it, and does `compare` use the whole name?",
    "same-is-same":
      "Step through `compare` with equal numbers and equal names. Which `return` does it reach?",
    "answers":
      "`compare` must return a number on every path, and never `true`, `false`, `undefined` or NaN. Subtracting names gives NaN.",
    "clock-condition":
      "Follow the chain from the first event to the second. Does a call fail to raise the timestamp, or does `compare` misread one that grew?",
    "runs-on":
      "This test has up to 70,000 events and 130 nodes. Look for a fixed size: a counter with few bits or digits, or a name that is shortened or hashed.",
    "antisymmetric":
      "Each case in which `compare` returns a negative number needs a mirror case that returns a positive one. Try these two timestamps in both orders.",
    "transitive":
      "Look at how `compare` orders each pair of the three timestamps. It must use the same rule for all pairs, including the rule that breaks ties.",
    "remembers-nothing":
      "Does `compare` read or write a variable outside itself? Everything that it needs must be in the two timestamps.",
    "stamps-kept":
      "Return a new object for each event. Neither `receive` nor `compare` may write to a timestamp that it gets.",
    "clocks-apart":
      "Look for a variable outside the class, or a field that belongs to the class itself and not to each instance. Each clock needs its own counter and its own name.",
  },
} satisfies Exercise;
