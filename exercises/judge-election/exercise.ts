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
      "A node that sends `AppendEntries` is the leader of the message's term. What must your monitor remember to notice a second one?",
    "next-leader":
      "Leaders change, and two of them break the promise only if they lead the same term. Does your monitor remember a leader for each term? Only `AppendEntries` shows who leads.",
    "old-leader":
      "A leader that is cut off goes on until it hears of a newer term. Look at the term of its messages, and not at the time.",
    "long-term":
      "A leader sends `AppendEntries` again and again. A term that already has a leader is a problem only if the sender is another node.",
    "candidates":
      "Any number of nodes may ask for votes in one term. Only a node that sends `AppendEntries` leads it.",
    "votes-twice":
      "A second vote is a bug, but it does not break this promise. Report only when a second node sends `AppendEntries` in the same term.",
    "correct":
      "List the senders of `AppendEntries` in the term in question, and log what your monitor has for it. It needs the exact leader of every term, however old, and no other message may change that record. A node that led terms 3 and 5 need not have led term 4.",
    "votes-for-all":
      "If two nodes send `AppendEntries` with the same term, does your monitor return a sentence at the very first one from the second node, and not before?",
    "forgets-vote":
      "The two leaders of a term may write to different nodes. Compare the senders of all `AppendEntries` of the term, whoever receives them.",
    "old-votes":
      "A node may lead without enough votes. Do not count votes: its `AppendEntries` alone makes it a leader of that term.",
    "half":
      "Two leaders of one term are enough for a report, however many votes each has. Look only at who sends `AppendEntries` in that term.",
    "old-term":
      "A second leader can appear long after newer terms have begun. Does your monitor still know who sent `AppendEntries` in the old term, or has a later message erased that?",
  },
} satisfies Exercise;
