import { type Exercise, listCheckHints } from "@/engine/mod.ts";
import { ELECTION_HINTS, NO_TIMER } from "@/engine/raft/mod.ts";

const NO_TIMER_BY_STAGE = [
  { ...NO_TIMER, fromStage: 5 },
  {
    ...NO_TIMER,
    text: "The node has no timer left. Which step should have set it?",
  },
];

export default {
  title: "Raft: electing a leader",
  unit: "Raft",
  order: 1,
  summary: "Elect at most one leader in each term, whatever gets lost or crashes.",
  minutes: 90,
  needs: [],
  checkHints: {
    ...ELECTION_HINTS,
    "grants-votes":
      "Follow this request through `onMessage`. Once the node has adopted its term, what keeps it from saying yes?",
    "stands-in-silence": listCheckHints(ELECTION_HINTS, "stands-in-silence").flatMap((hint) =>
      hint === NO_TIMER ? NO_TIMER_BY_STAGE : [hint]
    ),
  },
} satisfies Exercise;
