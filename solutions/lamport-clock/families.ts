// hidden: truthlab-hidden-7f3a
import type { Families } from "@/engine/mod.ts";

export default {
  send_does_not_tick: {
    does: "does not increment its counter before it stamps a message",
    mutants: ["send_does_not_tick", "send_stamps_before_ticking"],
  },
  tick_does_not_tick: {
    does: "does not increment its counter for a local event",
    mutants: ["local_events_do_not_tick"],
  },
  receive_does_not_tick: {
    does: "does not always add 1 to the larger time when it receives a message",
    mutants: [
      "receive_without_tick",
      "receipt_is_one_too_low",
      "receive_ticks_before_merging",
      "receipt_only_passes_the_sender",
      "receive_ticks_only_when_behind",
      "receive_at_equal_time_stays",
      "receive_moves_only_forward",
    ],
  },
  receive_overwrites: {
    does: "takes the time from a message even when its own counter is ahead",
    mutants: ["receive_takes_theirs", "receive_copies_time"],
  },
  receive_ignores: {
    does: "does not catch up with the time in a message",
    mutants: ["receive_ignores_message", "receive_takes_smaller"],
  },
  receive_forgets: {
    does: "computes the time of a receive event, but does not store it in its counter",
    mutants: ["receive_moves_and_forgets"],
  },
  senders_name: {
    does: "stamps a receive event with the sender's name instead of its own",
    mutants: ["receipt_bears_the_senders_name"],
  },
  no_tie_break: {
    does: "does not break ties between equal times by node name",
    mutants: ["no_tie_break", "first_wins_ties", "smaller_or_not", "tie_break_subtracts_names"],
  },
  partial_name: {
    does: "breaks ties without comparing the whole node name",
    mutants: ["tie_break_by_first_digit", "tie_break_by_last_digit", "tie_break_by_length"],
  },
  never_equal: {
    does: "does not return 0 when it compares a timestamp with itself",
    mutants: ["never_the_same", "no_answer_where_equal", "sums_up"],
  },
  name_before_time: {
    does: "compares the node names before the times",
    mutants: ["compare_node_first"],
  },
  reversed: {
    does: "sorts later timestamps first",
    mutants: ["compare_newest_first"],
  },
  compares_as_text: {
    does: 'compares times as text, where "10" comes before "9"',
    mutants: ["compare_as_json", "compare_times_as_text"],
  },
  returns_boolean: {
    does: "returns a boolean from its comparison, instead of a number",
    mutants: ["compare_is_boolean"],
  },
  reuses_timestamp: {
    does: "changes a timestamp after returning it",
    mutants: ["hands_out_its_own_stamp"],
  },
  changes_message: {
    does: "changes the timestamp that it receives",
    mutants: ["receive_changes_message"],
  },
} satisfies Families;
