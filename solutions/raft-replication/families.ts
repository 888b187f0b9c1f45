// hidden: truthlab-hidden-7f3a
import type { Families } from "@/engine/mod.ts";

export default {
  commits_earlier_terms: {
    does: "commits an entry of an earlier term by counting its copies",
    mutants: [
      "commits_earlier_terms",
      "commits_on_term_of_last",
      "no_op_replaces_term_check",
      "no_op_replaces_the_term_check",
      "skips_old_terms_one_by_one",
      "trusts_no_op_to_cover_old_terms",
      "trusts_the_first_entry",
    ],
  },
  commits_without_majority: {
    does: "treats an entry as committed before a majority has it",
    mutants: [
      "applies_uncommitted",
      "claims_too_much",
      "counts_on_sending",
      "half_has_it",
      "leader_applies_at_once",
      "median_too_high",
    ],
  },
  miscounts_copies: {
    does: "credits a follower with entries that it has not confirmed",
    mutants: [
      "counts_refusals",
      "credits_last_sent",
      "credits_more_than_its_batch",
      "match_from_follower_log",
      "match_is_own_length",
    ],
  },
  counts_old_confirmations: {
    does: "counts confirmations from an earlier term",
    mutants: [
      "believes_old_replies",
      "confirmed_survives_reelection",
      "keeps_match_index",
      "match_survives_reelection",
      "matches_survive_reelection",
      "progress_outlives_the_term",
    ],
  },
  sorts_as_text: {
    does: "sorts indices as text, where 10 comes before 2",
    mutants: ["matches_sorted_as_text", "sorts_as_text"],
  },
  commit_needs_too_many: {
    does: "waits for more than a majority before it commits an entry",
    mutants: ["commits_with_all", "own_copy_does_not_count"],
  },
  follower_commits_too_far: {
    does: "lets a follower commit entries that the leader's message does not confirm",
    mutants: [
      "commit_beyond_the_page",
      "commit_capped_by_own_length",
      "commits_beyond_the_batch",
      "commits_to_own_end",
      "commits_what_leader_says",
      "commits_when_it_refuses",
    ],
  },
  followers_lag: {
    does: "does not get the latest entries committed and applied on every node",
    mutants: [
      "applies_one_behind",
      "commit_only_with_entries",
      "followers_never_commit",
      "forwarded_command_waits",
      "never_sends_commit_index",
    ],
  },
  applies_out_of_order: {
    does: "skips, repeats or misnumbers entries when it applies them",
    mutants: ["applies_again", "applies_from_zero", "applies_newest_only", "commit_goes_back"],
  },
  applies_entries: {
    does: "applies the whole log entry instead of its command",
    mutants: ["applies_entries"],
  },
  skips_consistency_check: {
    does: "accepts entries without fully checking the index and term of the entry before them",
    mutants: ["checks_index_only", "heartbeats_always_succeed", "no_consistency_check"],
  },
  refuses_matching_entries: {
    does: "rejects entries that match its log",
    mutants: ["refuses_at_end_of_log"],
  },
  keeps_conflicts: {
    does: "keeps entries that conflict with the leader's log",
    mutants: [
      "appends_twice",
      "compares_commands",
      "keeps_entry_of_later_term",
      "keeps_if_long_enough",
      "keeps_the_conflicting_entry",
      "never_truncates",
      "overwrites_but_keeps_the_tail",
      "overwrites_in_place",
    ],
  },
  cuts_too_much: {
    does: "deletes entries that do not conflict with the leader's log",
    mutants: [
      "cuts_after_old_entries",
      "cuts_at_every_append",
      "cuts_one_too_many",
      "starts_over_on_mismatch",
    ],
  },
  sends_wrong_entries: {
    does: "sends entries that do not match the previous index and term in its message",
    mutants: ["off_by_one_entries", "previous_from_follower", "wrong_previous_term"],
  },
  never_repairs: {
    does: "does not go back far enough in its log when a follower rejects entries",
    mutants: [
      "drops_old_entries",
      "goes_back_ten_at_most",
      "hint_after_leaders_log",
      "hint_from_log_end",
      "hint_own_term_wrong_side",
      "hint_plus_two",
      "hint_skips_too_far",
      "never_backs_up",
      "pre_vote_trusts_length_hint",
      "sends_ahead_and_never_back",
      "trusts_length_hint",
    ],
  },
  never_resends: {
    does: "does not recover when entries or their confirmation get lost",
    mutants: ["heartbeats_carry_no_entries", "ignores_repeated_messages"],
  },
  obeys_old_leader: {
    does: "accepts messages from the leader of an earlier term",
    mutants: ["accepts_old_leaders", "believes_whom_it_elected", "success_to_old_leaders"],
  },
  answers_too_early: {
    does: "tells a client that its command is done before applying it",
    mutants: [
      "answers_all_who_wait",
      "answers_on_append",
      "answers_then_applies",
      "follower_answers_done",
    ],
  },
  answers_for_lost_command: {
    does: "confirms a command even though another leader's entry has replaced it",
    mutants: [
      "answer_checks_role_not_term",
      "answers_by_index",
      "answers_by_index_after_reelection",
      "ok_if_leader_again",
      "tells_lost_clients",
    ],
  },
  leaves_clients_waiting: {
    does: "leaves clients without an answer",
    mutants: [
      "answers_last_of_batch",
      "clients_expire",
      "ignores_commands_as_follower",
      "never_answers",
      "only_followers_answer",
      "remembers_32_clients",
    ],
  },
  followers_append: {
    does: "accepts a client's command even though it is not the leader",
    mutants: ["followers_append"],
  },
  votes_for_outdated_log: {
    does: "votes for a candidate whose log is behind its own",
    mutants: ["votes_by_length", "votes_by_term", "votes_for_anyone"],
  },
  refuses_equal_log: {
    does: "refuses to vote for a candidate whose log is just as up to date as its own",
    mutants: ["votes_for_longer_logs_only"],
  },
  votes_twice: {
    does: "votes for more than one candidate in a term",
    mutants: ["own_vote_not_taken", "votes_for_everybody"],
  },
  clears_vote_in_term: {
    does: "clears its vote even though the term has not changed",
    mutants: ["steps_down_for_equal_terms"],
  },
  keeps_old_vote: {
    does: "does not clear its vote when a new term begins",
    mutants: ["votes_once_for_all"],
  },
  votes_in_old_term: {
    does: "votes for a candidate from an earlier term",
    mutants: ["old_candidate_gets_vote"],
  },
  majority_too_small: {
    does: "becomes leader with votes from only half of the nodes, or fewer",
    mutants: ["half_is_a_majority"],
  },
  majority_too_large: {
    does: "does not become leader even though a majority, itself included, has voted for it",
    mutants: ["needs_all_votes"],
  },
  counts_old_votes: {
    does: "counts votes from an earlier election",
    mutants: ["counts_old_votes", "keeps_old_votes"],
  },
  counts_duplicate_votes: {
    does: "counts a duplicated vote twice",
    mutants: ["counts_doubled_votes"],
  },
  counts_refusals: {
    does: "counts a refusal as a vote",
    mutants: ["refusals_count"],
  },
  ignores_higher_term: {
    does: "ignores a higher term in some kinds of messages",
    mutants: ["ignores_higher_terms_in_replies"],
  },
  wrong_term: {
    does: "does not put its own term in its replies",
    mutants: ["reply_carries_old_term"],
  },
  keeps_leading: {
    does: "keeps acting as leader after it has seen a higher term",
    mutants: ["commits_in_old_reign", "leader_of_its_next_term", "leads_on_after_stepping_down"],
  },
  leader_times_out: {
    does: "keeps its election timer running after it has become leader",
    mutants: ["leader_stands_again"],
  },
  heartbeat_resets_nothing: {
    does: "does not restart its election timer for every message from the leader",
    mutants: ["heartbeat_resets_nothing", "refusal_resets_no_timer"],
  },
  timeout_not_random: {
    does: "does not draw a new random timeout for each election",
    mutants: ["same_timeout_for_all"],
  },
  no_timer_after_leading: {
    does: "does not restart its election timer when it steps down as leader",
    mutants: ["waits_for_ever_after_leading"],
  },
  too_few_heartbeats: {
    does: "sends heartbeats too rarely, or stops sending them",
    mutants: ["heartbeats_at_the_last_moment", "one_heartbeat", "rare_heartbeats_when_busy"],
  },
} satisfies Families;
