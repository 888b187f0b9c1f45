import type { Exercise } from "@/engine/mod.ts";
import {
  CATCH_UP_HINTS,
  ENDLESS_REFUSALS,
  NODE_BEHIND,
  REPLICATION_HINTS,
  RETRY_HINTS,
} from "@/engine/raft/mod.ts";

export default {
  title: "Raft: the log",
  unit: "Raft",
  order: 2,
  summary: "Copy a log to a majority, commit and apply it, and repair followers that differ.",
  minutes: 120,
  needs: ["raft-election"],
  continues: "raft-election",
  checkHints: {
    ...REPLICATION_HINTS,
    "sends-again": [
      ENDLESS_REFUSALS,
      { ...NODE_BEHIND, when: ["run: a follower whose last entry has another term"] },
      ...RETRY_HINTS,
    ],
    "replicates": [
      { ...ENDLESS_REFUSALS, fromStage: 5 },
      ...CATCH_UP_HINTS.filter((hint) => hint !== ENDLESS_REFUSALS),
    ],
    "majority-is-enough":
      "Follow the entry among the nodes that still answer. Is it confirmed, counted with the leader's own copy, committed, and announced in `leaderCommit`?",
  },
} satisfies Exercise;
