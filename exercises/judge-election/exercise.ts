import type { Exercise } from "@/engine/mod.ts";

const FALSE_ALARM = {
  when: ["label: false alarm"],
  text:
    "Print the two leaders that your monitor sees here. Are they different nodes, and did each send `AppendEntries` in this very term?",
} as const;
const MISSED =
  "Print what your monitor knows of this term at the second leader's first message. Is the first leader still there, and why is that not enough to report?";

export default {
  title: "At most one leader per term",
  unit: "Judge it",
  order: 1,
  summary: "Write a monitor that watches a Raft cluster and reports a second leader.",
  minutes: 15,
  needs: [],
  checkHints: {
    "two-leaders": [
      FALSE_ALARM,
      "Print `leaders` at the second leader's first message. Is the first leader in there, and does your monitor return a sentence right then?",
    ],
    "next-leader": [FALSE_ALARM],
    "old-leader":
      "A leader that is cut off goes on until it hears of a newer term. Compare it only with the leader of its own term.",
    "long-term":
      "A leader says again and again that it leads. A term that already has a leader is a problem only if that leader is another node.",
    "candidates":
      "Any number of nodes may ask for votes in one term. Only a node that says that it leads counts, and the starter's `observe` passes on nothing else.",
    "votes-twice":
      "A second vote is a bug, but it does not break this promise. Report only when a second node says that it leads the same term.",
    "correct": [FALSE_ALARM, MISSED],
    "votes-for-all": [FALSE_ALARM, MISSED],
    "forgets-vote": [FALSE_ALARM, MISSED],
    "old-votes": [FALSE_ALARM, MISSED],
    "half": [FALSE_ALARM, MISSED],
    "old-term": [FALSE_ALARM, MISSED],
  },
} satisfies Exercise;
