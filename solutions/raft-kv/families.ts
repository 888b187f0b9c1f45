// hidden: truthlab-hidden-7f3a
import type { Families } from "@/engine/mod.ts";

export default {
  executes_retries: {
    does: "executes a retried command a second time",
    mutants: [
      "executes_every_copy",
      "knows_only_its_own_commands",
      "only_additions_count_once",
      "puts_taken_for_idempotent",
      "remembers_512_writes",
      "remembers_last_512_writes",
      "remembers_no_ids",
      "remembers_ten_ids",
      "remembers_the_last_id",
    ],
  },
  ignores_retries: {
    does: "ignores a retry, so the client never gets an answer",
    mutants: [
      "appended_ids_outlive_term",
      "appended_ids_outlive_the_term",
      "appended_once_for_all_terms",
      "appends_only_once",
      "asks_only_once",
      "ignores_what_is_done",
      "proposed_ids_outlive_the_term",
    ],
  },
  reads_unconfirmed: {
    does: "answers a read without first making sure that it is still the leader",
    mutants: ["answers_reads_at_once", "every_node_answers_reads", "trusts_a_lease"],
  },
  confirms_old_leader: {
    does: "lets a replaced leader answer a read as long as it can reach other nodes",
    mutants: [
      "confirms_by_applied_term",
      "confirms_by_the_applied_term",
      "peers_confirm_everything",
      "peers_confirm_their_own_term_only",
    ],
  },
  counts_old_confirmations: {
    does: "takes messages from before a read began as proof that it still leads",
    mutants: [
      "acks_outlive_round_counter",
      "agreement_of_earlier_term_counts",
      "any_round_counts",
      "confirmation_from_earlier_tenure",
      "one_check_serves_all_reads_of_a_key",
      "read_joins_a_running_round",
      "read_joins_read_of_same_key",
      "read_joins_running_round",
      "report_names_only_the_key",
      "round_numbers_repeat",
      "tickets_repeat_after_restart",
    ],
  },
  majority_too_small: {
    does: "answers a read without having heard from more than half of the nodes",
    mutants: ["any_confirmation_is_enough", "counts_messages"],
  },
  majority_too_large: {
    does: "does not answer a read even though a majority, itself included, is working",
    mutants: ["does_not_count_itself", "waits_for_everybody"],
  },
  new_leader_too_early: {
    does: "answers a read as a new leader with a value from before it had caught up",
    mutants: [
      "any_null_makes_leader_ready",
      "new_leader_answers_too_early",
      "ready_once_and_for_all",
      "takes_the_value_at_arrival",
    ],
  },
  reads_wait_forever: {
    does: "never answers reads",
    mutants: ["first_term_only", "never_confirms"],
  },
  reads_use_log: {
    does: "adds entries to the log for reads",
    mutants: ["empty_entry_for_each_read", "null_for_early_reads", "reads_through_the_log"],
  },
  answers_too_early: {
    does: "confirms a write before it is committed",
    mutants: ["confirms_before_the_log"],
  },
  skips_own_writes: {
    does: "skips a new write as if it were a retry",
    mutants: ["done_on_arrival"],
  },
  no_default_value: {
    does: "does not return 0 for a key that was never written",
    mutants: ["missing_values_are_undefined"],
  },
} satisfies Families;
