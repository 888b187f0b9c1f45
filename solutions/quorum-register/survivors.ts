// hidden: truthlab-hidden-7f3a
import type { Survivors } from "@/engine/mod.ts";

export default [
  {
    why: "A retry after one second still meets the deadline of three seconds.",
    mutants: ["top level: 1000 for 100 in RETRY_MS = 100"],
  },
  {
    why: "Versions may start at any number and skip numbers: a write still gets a larger one " +
      "than all that it has found.",
    mutants: [
      "QuorumRegister: 1 for 0 in number: 0",
      "QuorumRegister: 1 for 0 in lastNumber = 0",
      "QuorumRegister.choose: 2 for 1 in Math.max(lastNumber, newest.number) + 1",
    ],
  },
  {
    why: "The numbers of rounds only have to be unique.",
    mutants: [
      "QuorumRegister: 1 for 0 in lastRound = 0",
      "QuorumRegister.begin: 2 for 1 in lastRound += 1",
    ],
  },
  {
    why: "Nodes do not crash, so it does not matter whether the timer is set before the messages.",
    mutants: [
      "QuorumRegister.onTimer: swap for (const round of rounds.keys()) ask(round) with the next statement",
    ],
  },
  {
    why: "The timer keeps running without open rounds, and does nothing.",
    mutants: ["QuorumRegister.onTimer: >= in rounds.size > 0"],
  },
  {
    why: "The timer sends the first question of a round, at most 100 ms later.",
    mutants: ["QuorumRegister.begin: delete ask(lastRound)"],
  },
  {
    why: "Either order of the nodes breaks ties, since all nodes use the same one.",
    mutants: ["isNewer: <= in one.node > other.node"],
  },
  {
    why: "Two copies with the same number and the same node have the same value.",
    mutants: ["isNewer: >= in one.node > other.node"],
  },
  {
    why: "The numbers differ here, so the comparison has the same result.",
    mutants: ["isNewer: >= in one.number > other.number"],
  },
] satisfies Survivors;
