import { ELECTION_HINTS } from "@/lib/check_hints/raft_hints.ts";
import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "Raft: electing a leader",
  unit: "Raft",
  order: 1,
  summary: "Elect at most one leader in each term, whatever gets lost or crashes.",
  minutes: 90,
  points: 20,
  needs: [],
  checkHints: ELECTION_HINTS,
} satisfies Exercise;
