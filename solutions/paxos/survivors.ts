// hidden: truthlab-hidden-7f3a
import type { Survivors } from "@/engine/mod.ts";

export default [
  {
    why: "The ballots are higher, but still belong to one node each.",
    mutants: [
      "PaxosNode.constructor: 1 for 0 in promised: 0",
      "PaxosNode.constructor: 1 for 0 in context.load('ballot') ?? 0",
      "PaxosNode.prepare: 2 for 1 in round * nodes.length + nodes.indexOf(context....",
    ],
  },
  {
    why: "The program does the same: nothing follows the return, and a ballot has only one value.",
    mutants: [
      "PaxosNode.onMessage: delete return after ballot !== attempt?.ballot",
      "PaxosNode.onPromise: >= in accepted.ballot > (attempt.highest?.ballot ?? 0)",
    ],
  },
  {
    why: "The proposer never repeats a Prepare, so only the network's duplicates are rejected.",
    mutants: ["PaxosNode.onPrepare: <= in ballot < acceptor.promised"],
  },
  {
    why: "The proposer saves its own promise in the same handler, and its next ballot is above " +
      "that. A crash in between repeats a ballot that has no value yet.",
    mutants: [
      "PaxosNode.prepare: delete highestSeen = ballot",
      "PaxosNode.prepare: delete context.save('ballot', ballot)",
    ],
  },
  {
    why: "The delays are still random, and often long enough for a ballot.",
    mutants: [
      "PaxosNode.prepare: 0 for 1 in 1 + context.random()",
      "PaxosNode.prepare: 2 for 1 in 1 + context.random()",
    ],
  },
  {
    why: "The node runs needless ballots or repeats answers, all with the chosen value.",
    mutants: [
      "PaxosNode.prepare: swap context.setTimer('retry', RETRY_MS * (1 + con... with the next statement",
      "PaxosNode.onAccepted: delete waiting = []",
      "PaxosNode.onAccepted: delete context.clearTimer('retry')",
    ],
  },
] satisfies Survivors;
