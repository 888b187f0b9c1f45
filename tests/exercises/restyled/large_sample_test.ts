import { defineStyleTests } from "./check_styles.ts";

await defineStyleTests("typescript", {
  seed: "large",
  right: 12,
  wrong: 80,
  searched: [
    "raft-election answers_then_saves",
    "raft-election request_ids_repeat",
    "raft-persistence cuts_length_last",
    "raft-persistence never_saves_candidacy",
    "raft-persistence recovery_saves_entry_by_entry",
    "raft-persistence votes_before_saving",
    "raft-snapshots confirms_before_it_saves",
  ],
});
await defineStyleTests("python", {
  seed: "large",
  right: 4,
  wrong: 20,
  searched: ["raft-election own_vote_not_saved"],
});
