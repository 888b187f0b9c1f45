import { defineStyleTests } from "./check_styles.ts";

/** Exercises with quick suites. The large sample draws from all. */
const SLUGS = ["fenced-lock", "gcounter", "raft-election", "retry-once", "two-phase-commit"];

await defineStyleTests("typescript", {
  seed: "small",
  slugs: SLUGS,
  right: 1,
  wrong: 5,
  searched: ["raft-election own_vote_not_saved"],
});
await defineStyleTests("python", {
  seed: "small",
  slugs: SLUGS,
  // A right program runs the whole suite, which takes long in Python.
  right: 0,
  wrong: 2,
  searched: ["raft-election own_vote_not_saved"],
});
