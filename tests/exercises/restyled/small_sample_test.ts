import { defineStyleTests } from "./check_styles.ts";

await defineStyleTests("typescript", {
  seed: "small",
  right: 1,
  wrong: 5,
  searched: ["raft-election own_vote_not_saved", "raft-election request_ids_repeat"],
});
await defineStyleTests("python", {
  seed: "small",
  // The later parts of Raft take long in Python.
  slugs: ["fenced-lock", "gcounter", "raft-election", "retry-once", "two-phase-commit"],
  right: 1,
  wrong: 2,
  searched: ["raft-election own_vote_not_saved"],
});
