// hidden: truthlab-hidden-7f3a
import type { Families } from "@/engine/mod.ts";

export const inherits = {
  "raft-persistence": [
    "empty_appends_save_nothing",
    "forgets_vote_on_load",
    "forgets_vote_when_following",
    "loses_last_entry",
    "never_loads",
    "never_saves_as_follower",
    "never_saves_as_leader",
    "never_saves_candidacy",
    "no_timer_after_restart",
    "saves_growth_only",
    "saves_higher_term_late",
    "saves_log_on_commit",
    "saves_term_before_own_vote",
    "saves_terms_of_requests_only",
    "saves_vote_in_known_term_only",
    "votes_in_saved_term",
  ],
  "raft-replication": [
    "applies_again",
    "commits_earlier_terms",
    "commits_with_all",
    "counts_doubled_votes",
    "counts_old_votes",
    "followers_never_commit",
    "half_is_a_majority",
    "never_backs_up",
    "votes_for_everybody",
    "votes_once_for_all",
  ],
};

export default {
  log_grows: {
    does: "does not replace its applied entries with a snapshot, or does it too late",
    mutants: [
      "compaction_stays_planned_after_stepping_down",
      "compacts_before_it_applies",
      "compacts_in_memory_only",
      "compacts_once",
      "keeps_deleted_entries",
      "keeps_deleted_entries_in_private",
      "never_compacts",
      "one_applied_entry_too_many",
      "only_the_leader_compacts",
      "stepping_down_cancels_compaction",
      "waits_for_the_slowest",
    ],
  },
  snapshot_misfits: {
    does: "gives a snapshot an index or term that does not match its state",
    mutants: [
      "sends_the_current_state",
      "sends_the_term_of_the_base",
      "sends_the_wrong_term",
      "snapshot_one_too_early",
      "takes_the_snapshot_too_early",
    ],
  },
  forgets_snapshot_term: {
    does: "does not know the term of the last entry in its snapshot",
    mutants: ["forgets_the_term"],
  },
  no_restore_after_restart: {
    does: "does not restore its state machine from the snapshot after a restart",
    mutants: ["does_not_restore_after_a_restart"],
  },
  does_not_install: {
    does: "confirms the leader's snapshot without giving it to its state machine",
    mutants: ["ignores_the_snapshot", "installs_without_restoring"],
  },
  installs_old_snapshot: {
    does: "installs an outdated snapshot, which rolls back its state machine",
    mutants: [
      "old_is_judged_by_own_snapshot",
      "old_snapshot_compared_with_own_snapshot",
      "restores_any_snapshot",
    ],
  },
  snapshot_not_saved: {
    does: "loses an installed snapshot in a crash or power failure",
    mutants: ["does_not_save_the_installed_snapshot", "snapshots_only_written"],
  },
  snapshot_deletes_too_much: {
    does: "deletes entries that come after a snapshot",
    mutants: ["deletes_the_whole_log", "deletes_uncommitted_entries"],
  },
  keeps_old_log: {
    does: "keeps old entries in its log when it installs a snapshot",
    mutants: ["changes_the_snapshot_first", "keeps_the_old_log"],
  },
  log_saved_before_snapshot: {
    does: "can lose entries if it crashes between saving its log and its snapshot",
    mutants: [
      "log_is_cut_before_the_snapshot",
      "repair_drops_the_whole_log",
      "saves_the_log_before_the_snapshot",
      "snapshot_saved_after_short_log",
    ],
  },
  follower_never_catches_up: {
    does: "does not catch up a follower that needs the snapshot",
    mutants: [
      "leader_never_sends_a_snapshot",
      "leads_from_the_length_of_its_log",
      "sends_the_snapshot_forever",
      "waits_in_vain",
    ],
  },
  snapshot_confirms_too_much: {
    does: "counts a confirmed snapshot as a confirmation of later entries",
    mutants: [
      "confirms_its_whole_log",
      "counts_a_snapshot_as_the_whole_log",
      "covered_message_confirms_whole_log",
      "snapshot_answer_confirms_whole_log",
      "snapshot_reply_confirms_whole_log",
    ],
  },
  election_ignores_snapshot: {
    does: "leaves out the snapshot's index or term when logs are compared in an election",
    mutants: [
      "stands_with_the_length_of_its_log",
      "stands_without_a_term",
      "voter_ignores_snapshot_term",
      "votes_by_the_length_of_its_log",
    ],
  },
} satisfies Families;
