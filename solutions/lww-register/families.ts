// hidden: truthlab-hidden-7f3a
import type { Families } from "@/engine/mod.ts";

export default {
  trusts_clock: {
    does: "lets a write lose against the value that it replaced if its clock is behind",
    mutants: [
      "trusts_the_clock",
      "set_trusts_the_clock",
      "delete_trusts_the_clock",
      "after_own_writes_only",
      "clock_lost_in_a_crash",
    ],
  },
  same_timestamp: {
    does: "can treat a write and the value that it replaced as a tie",
    mutants: ["not_after_but_at"],
  },
  drops_write: {
    does: "ignores a local write if its clock is behind the time of the current value",
    mutants: ["stale_write_dropped"],
  },
  ignores_clock: {
    does: "ignores the clock, so the later of two concurrent writes can lose",
    mutants: ["no_clock_at_all"],
  },
  ties: {
    does: "does not pick the same winner at every replica when two writes have the same time",
    mutants: [
      "tie_keeps_mine",
      "tie_takes_theirs",
      "tie_by_own_name",
      "fields_merged_apart",
      "merger_signs",
      "merge_keeps_old_writer",
      "state_has_own_name",
    ],
  },
  name_beats_time: {
    does: "lets an earlier write win because of the replica that made it",
    mutants: ["name_before_time", "name_decides_without_tie"],
  },
  merge_overwrites: {
    does: "takes every state that it merges, even an older one",
    mutants: ["merge_takes_theirs"],
  },
  earlier_wins: {
    does: "keeps the earlier write when it merges",
    mutants: ["first_writer_wins", "merge_compares_backwards"],
  },
  compares_values: {
    does: "picks the winner of a merge by its value, instead of its time",
    mutants: ["larger_value_wins"],
  },
  keeps_old_timestamp: {
    does: "forgets when a merged write was made, so an earlier write can replace it",
    mutants: ["merge_keeps_old_time", "merge_takes_value_only"],
  },
  compares_as_text: {
    does: 'orders times like text, where "9" comes after "10"',
    mutants: ["times_as_text"],
  },
  delete_without_timestamp: {
    does: "does not treat a delete as newer than the value that it deletes",
    mutants: ["delete_without_time", "delete_keeps_old_time"],
  },
  merge_loses_deletes: {
    does: "lets an older value beat a delete when it merges",
    mutants: ["deletes_are_not_merged", "values_beat_deletes"],
  },
  delete_is_final: {
    does: "ignores all writes after a delete",
    mutants: ["deletes_are_for_ever"],
  },
  empty_string: {
    does: "treats the empty string as no value",
    mutants: ["empty_text_is_nothing"],
  },
  shared_variable: {
    does: "keeps its data in a variable that all replicas in the program share",
    mutants: ["one_register_for_all"],
  },
  shares_state: {
    does: "shares data with a state that it merges or returns, instead of copying it",
    mutants: ["writes_into_what_it_was_given"],
  },
} satisfies Families;
