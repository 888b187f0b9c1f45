import type { Exercise } from "@/engine/mod.ts";
import { PERSISTENCE_HINTS } from "@/engine/raft/mod.ts";

export default {
  title: "Raft: crash and restart",
  unit: "Raft",
  order: 3,
  summary: "Keep every promise after a crash, even if old messages still arrive.",
  minutes: 60,
  needs: ["raft-replication"],
  continues: "raft-replication",
  checkHints: PERSISTENCE_HINTS,
} satisfies Exercise;
