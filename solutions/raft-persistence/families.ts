// hidden: truthlab-hidden-7f3a
import type { Families } from "@/engine/mod.ts";

export const inherits = {
  "raft-replication": [
    "accepts_old_leaders",
    "believes_old_replies",
    "checks_index_only",
    "claims_too_much",
    "commits_earlier_terms",
    "commits_to_own_end",
    "counts_doubled_votes",
    "counts_old_votes",
    "cuts_at_every_append",
    "followers_never_commit",
    "half_is_a_majority",
    "heartbeat_resets_nothing",
    "ignores_higher_terms_in_replies",
    "leader_of_its_next_term",
    "never_backs_up",
    "never_truncates",
    "old_candidate_gets_vote",
    "own_copy_does_not_count",
    "steps_down_for_equal_terms",
    "votes_for_anyone",
    "votes_for_everybody",
    "votes_once_for_all",
  ],
};

export default {
  forgets_vote: {
    does: "forgets its vote in a crash",
    mutants: [
      "forgets_vote",
      "forgets_vote_on_load",
      "journal_skips_own_vote",
      "replay_skips_ballot_of_same_term",
      "saves_term_before_own_vote",
      "saves_vote_in_known_term_only",
    ],
  },
  forgets_term: {
    does: "forgets a new term in a crash",
    mutants: [
      "empty_appends_save_nothing",
      "forgets_term",
      "never_saves_candidacy",
      "saves_higher_term_late",
      "saves_terms_of_requests_only",
      "votes_in_saved_term",
    ],
  },
  clears_vote_in_term: {
    does: "clears its vote even though the term has not changed",
    mutants: ["forgets_vote_when_following"],
  },
  sends_before_saving: {
    does: "sends a message before the state behind it is safe on the disk",
    mutants: [
      "acknowledges_before_saving",
      "saves_at_end_of_handler",
      "saves_by_timer",
      "stands_before_saving",
      "syncs_after_sending",
      "votes_before_saving",
    ],
  },
  forgets_entries: {
    does: "loses acknowledged log entries in a crash or power failure",
    mutants: [
      "drops_what_is_not_committed",
      "forgets_log",
      "loses_last_entry",
      "never_saves_as_follower",
      "saves_committed_part",
      "saves_every_other_entry",
      "saves_first_entry_of_message",
      "saves_log_on_commit",
      "saves_one_entry_back",
      "writes_log_saves_vote",
    ],
  },
  leader_forgets_entries: {
    does: "does not save a client's command when it appends it as leader",
    mutants: ["never_saves_as_leader", "saves_after_its_answer", "saves_before_it_appends"],
  },
  forgets_replaced_entries: {
    does: "does not save the change when conflicting entries are deleted or replaced",
    mutants: [
      "forgets_cuts",
      "head_moves_only_forward",
      "replay_brings_back_deleted_tail",
      "replay_keeps_deleted_tail",
      "replay_keeps_the_old_tail",
      "same_length_not_written",
      "saves_growth_only",
      "syncs_only_when_the_log_grows",
    ],
  },
  does_not_sync: {
    does: "writes to the disk without syncing in time, so a power failure loses the write",
    mutants: ["syncs_before_writing", "syncs_on_timer", "write_without_sync"],
  },
  does_not_reapply: {
    does: "does not apply its committed entries again after a restart",
    mutants: ["reapplies_from_commit", "restores_last_applied"],
  },
  commits_log_on_load: {
    does: "treats uncommitted entries as committed after a restart",
    mutants: [
      "commits_log_on_load",
      "journals_leaders_commit_index",
      "saves_commit_index_of_refused_message",
      "writes_leaders_commit_index",
    ],
  },
  counts_old_confirmations: {
    does: "counts confirmations from an earlier term",
    mutants: ["restores_match_index"],
  },
  applies_twice: {
    does: "applies the same entries twice after a restart",
    mutants: ["applies_twice_on_load"],
  },
  no_timer_after_restart: {
    does: "does not start its election timer after a restart",
    mutants: ["no_timer_after_restart"],
  },
} satisfies Families;
