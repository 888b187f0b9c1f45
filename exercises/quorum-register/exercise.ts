import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "A register without a leader",
  unit: "Services",
  order: 2,
  summary: "Keep one value on several nodes, so that it looks like one copy and survives failures.",
  minutes: 80,
  points: 20,
  needs: [],
  checkHints: {
    "answers":
      "Find the round that never ends. Does your node keep asking at short intervals until enough nodes have answered, however long the outage lasts? Check also that a new command does not replace an open one or postpone its retry, and that no useful answer is ignored.",
    "any-majority":
      "Some nodes never answer, so wait only for more than half of all nodes. The node itself is one of them: does it count its own copy?",
    "latest-write":
      "Check the write first: did it get a version above those of a majority, and did a majority store it before the reply? Then check that the read took the newest answer of a majority. In both, count each node once, and only its answers to this very round.",
    "reads-agree":
      "A read may find a value that only one node has. Before the reply, more than half of the nodes must have the very version that the read returns, or a newer one. An equal value, or an equal number from another writer, is not the same version.",
    "once":
      "More nodes may answer after you have a majority. Does each late answer make your node reply to the client again?",
    "only-written":
      "A read returns the value alone, without its version, and `null` before the first write. Check what you pass to `context.reply`, and what a new node's copy contains.",
    "one-copy":
      "Look at the versions of the writes involved. Can two of them get the same version, on two nodes or on one node at the same time? All nodes must order versions in the same way, and a read must compare whole versions before it skips a step.",
  },
} satisfies Exercise;
