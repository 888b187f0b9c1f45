import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "At most one leader per term",
  unit: "Judge it",
  order: 1,
  summary: "Write a monitor that watches a Raft cluster and reports a second leader.",
  minutes: 15,
  points: 5,
  needs: [],
  checkHints: {
    "two-leaders":
      "Does your monitor store a term's first leader in `leaders`, and return a sentence when a second one comes? Printing it is not enough.",
    "next-leader":
      "A new term may have a new leader. Does your monitor compare a leader only with the leader of this very term?",
    "old-leader":
      "A leader that is cut off goes on until it hears of a newer term. Compare it only with the leader of its own term.",
    "long-term":
      "A leader says again and again that it leads. A term that already has a leader is a problem only if that leader is another node.",
    "candidates":
      "Any number of nodes may ask for votes in one term. Only a node that says that it leads counts, and the starter's `observe` passes on nothing else.",
    "votes-twice":
      "A second vote is a bug, but it does not break this promise. Report only when a second node says that it leads the same term.",
    "correct": [
      {
        when: ["label: false alarm"],
        text:
          "Only one node has said that it leads this term. Print what your monitor has stored for the term: where did that come from?",
      },
      "Another node has led this term before. Does your monitor keep the exact leader of every term, however old?",
    ],
    "votes-for-all":
      "If two nodes say that they lead the same term, does your monitor return a sentence the very first time that the second one says it, and not before?",
    "forgets-vote":
      "The two leaders of a term may talk to different nodes. Compare all nodes that say that they lead the term, whoever hears it.",
    "old-votes":
      "A node may lead without enough votes. Do not count votes: a node is a leader of a term as soon as it says so.",
    "half":
      "Two leaders of one term are enough for a report, however many votes each has. Look only at who says that it leads that term.",
    "old-term": [
      {
        when: ["label: false alarm"],
        text:
          "Only one node has said that it leads this term. Print what your monitor has stored for the term: where did that come from?",
      },
      "A second leader can appear long after newer terms have begun. Does your monitor still know who led the old term, or has it erased that?",
    ],
  },
} satisfies Exercise;
