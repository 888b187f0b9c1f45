/** The wrong program on the home page and in the README's picture. */
export const EXAMPLE_PROGRAM = {
  slug: "raft-election",
  mutant: "forgets_vote_in_crash",
  check: "one-vote-per-term",
  caption: "The grader's result for a Raft node that saves its term, but not its vote",
};
