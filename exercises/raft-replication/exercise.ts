import { REPLICATION_HINTS } from "@/lib/check_hints/raft_hints.ts";
import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "Raft: the log",
  unit: "Raft",
  order: 2,
  summary: "Copy a log to a majority, commit and apply it, and repair followers that differ.",
  minutes: 120,
  points: 30,
  needs: ["raft-election"],
  checkHints: REPLICATION_HINTS,
} satisfies Exercise;
