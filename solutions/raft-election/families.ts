// hidden: truthlab-hidden-7f3a
import type { Families } from "@/engine/mod.ts";

export default {
  forgets_vote: {
    does: "forgets its vote in a crash",
    mutants: [
      "answers_then_saves",
      "forgets_vote_in_crash",
      "loads_term_only",
      "loses_vote_in_second_crash",
      "own_vote_not_saved",
      "repeated_vote_is_not_synced",
      "restart_drops_own_vote",
      "restart_withdraws_own_vote",
      "syncs_only_new_terms",
      "vote_alone_is_not_synced",
    ],
  },
  forgets_term: {
    does: "forgets a new term in a crash",
    mutants: ["candidacy_not_saved", "higher_term_not_saved", "higher_term_saved_with_vote_only"],
  },
  forgets_term_and_vote: {
    does: "loses its term, and its vote with it, in a crash or power failure",
    mutants: [
      "forgets_term_in_crash",
      "saves_later",
      "saves_nothing",
      "saves_under_first_term",
      "written_not_synced",
    ],
  },
  votes_twice: {
    does: "votes for more than one candidate in a term",
    mutants: ["granted_vote_not_recorded", "vote_by_name", "votes_for_everybody"],
  },
  own_vote_not_recorded: {
    does: "votes for another candidate after it has voted for itself",
    mutants: ["candidate_keeps_earlier_vote", "own_vote_not_taken"],
  },
  clears_vote_in_term: {
    does: "clears its vote even though the term has not changed",
    mutants: [
      "candidate_yields_vote",
      "heartbeat_frees_vote",
      "poll_forgets_the_vote",
      "resigning_leader_clears_vote",
      "resigning_leader_forgets_vote",
      "same_term_is_news",
    ],
  },
  keeps_old_vote: {
    does: "does not clear its vote when a new term begins",
    mutants: ["votes_once_for_all"],
  },
  votes_for_outdated_log: {
    does: "votes for a candidate whose log is behind its own",
    mutants: [
      "any_log_will_do",
      "grants_to_higher_without_log",
      "later_term_wins",
      "longer_or_newer",
      "term_and_index_in_one_number",
    ],
  },
  compares_logs_wrongly: {
    does: "does not compare logs by last term first, and then by length, when it votes",
    mutants: [
      "log_ends_compared_as_arrays",
      "longer_and_newer",
      "longer_log_wins",
      "newer_and_longer",
      "older_log_wins",
      "shorter_log_wins",
      "term_plus_index",
    ],
  },
  refuses_equal_log: {
    does: "refuses to vote for a candidate whose log is just as up to date as its own",
    mutants: ["equal_log_is_not_enough"],
  },
  misreports_log: {
    does: "sends the wrong last index or last term in its vote requests",
    mutants: ["first_term_for_last", "indices_from_zero", "last_index_one_too_high"],
  },
  votes_in_old_term: {
    does: "votes for a candidate from an earlier term",
    mutants: ["old_candidate_gets_vote"],
  },
  majority_too_small: {
    does: "becomes leader with votes from only half of the nodes, or fewer",
    mutants: [
      "half_is_a_majority",
      "half_rounded_down",
      "majority_of_peers",
      "majority_of_those_who_answer",
      "poll_supporters_carried_over",
      "two_votes_are_enough",
      "wins_with_tie_by_name",
    ],
  },
  majority_too_large: {
    does: "does not become leader even though a majority, itself included, has voted for it",
    mutants: ["all_must_vote", "forgets_voters_on_grant", "own_vote_does_not_count"],
  },
  counts_old_votes: {
    does: "counts votes from an earlier election",
    mutants: [
      "counts_old_votes",
      "follows_unasked_vote",
      "late_vote_joins_the_poll",
      "vote_counted_in_straw_poll",
    ],
  },
  counts_duplicate_votes: {
    does: "counts a duplicated vote twice",
    mutants: ["counts_votes_not_voters"],
  },
  counts_refusals: {
    does: "counts a refusal as a vote",
    mutants: ["refusals_count"],
  },
  counts_votes_as_follower: {
    does: "keeps counting votes after it has stopped being a candidate",
    mutants: ["counts_votes_as_follower", "leads_again_with_each_vote"],
  },
  ignores_higher_term: {
    does: "ignores a higher term in some kinds of messages",
    mutants: [
      "candidate_ignores_requests",
      "deaf_to_replies",
      "ignores_term_of_shorter_log",
      "leader_ignores_late_refusals",
      "leader_ignores_leaders",
    ],
  },
  wrong_term: {
    does: "does not adopt a higher term, or does not put its own term in its replies",
    mutants: ["answers_in_asked_term", "one_term_further", "steps_down_in_old_term"],
  },
  keeps_leading: {
    does: "keeps acting as leader after it has seen a higher term",
    mutants: ["heartbeats_after_stepping_down", "leader_of_its_next_term"],
  },
  candidate_stays: {
    does: "stays a candidate when it hears from the leader of its term",
    mutants: ["candidate_ignores_leader"],
  },
  obeys_old_leader: {
    does: "accepts heartbeats from the leader of an earlier term",
    mutants: ["old_leader_is_believed", "old_leader_is_followed"],
  },
  leader_times_out: {
    does: "keeps its election timer running after it has become leader",
    mutants: ["leader_stands_again", "leader_times_out"],
  },
  heartbeat_resets_nothing: {
    does: "does not restart its election timer when it hears from the leader",
    mutants: ["heartbeat_resets_nothing"],
  },
  timeout_too_short: {
    does: "has election timeouts that are too short",
    mutants: ["timeout_from_zero"],
  },
  timeout_not_random: {
    does: "does not draw a new random timeout for each election",
    mutants: ["backoff_without_dice", "own_dice", "same_timeout_for_all", "timeout_drawn_once"],
  },
  resets_timer_too_often: {
    does: "restarts its election timer for messages that should not delay an election",
    mutants: ["every_request_resets_timer", "timer_reset_by_stale_votes"],
  },
  no_timer_after_leading: {
    does: "does not restart its election timer when it steps down as leader",
    mutants: [
      "deposed_by_reply_has_no_timer",
      "deposed_by_request_never_times_out",
      "deposed_leader_keeps_spent_countdown",
      "leader_without_timer",
    ],
  },
  no_new_election: {
    does: "does not start an election in a new term when it should",
    mutants: ["same_term_again", "stands_once", "term_never_increases"],
  },
  too_few_heartbeats: {
    does: "sends heartbeats too rarely, or stops sending them",
    mutants: [
      "forgets_follower_after_600",
      "gives_up_silent_followers",
      "heartbeat_too_slow",
      "heartbeats_at_105",
      "heartbeats_at_120",
      "heartbeats_at_the_last_moment",
      "heartbeats_on_replies_only",
      "one_heartbeat",
    ],
  },
  no_heartbeats: {
    does: "sends no heartbeats after it has won an election",
    mutants: ["silent_leader"],
  },
  heartbeats_unanswered: {
    does: "does not answer the leader's heartbeats",
    mutants: ["never_answers_heartbeats"],
  },
} satisfies Families;
