// hidden: truthlab-hidden-7f3a
import type { Families } from "@/engine/mod.ts";

export default {
  one_count: {
    does: "subtracts decrements from its one count, so a merge undoes them",
    mutants: ["one_net_count"],
  },
  loses_decrements: {
    does: "leaves the decrements out of its state or its merge",
    mutants: ["decrements_not_merged", "state_without_decrements"],
  },
  fewer_decrements_win: {
    does: "keeps the smaller total of decrements when it merges",
    mutants: ["smaller_decrement_wins", "merge_takes_fewer_decrements"],
  },
  merge_adds: {
    does: "adds counts when it merges, instead of taking the larger one",
    mutants: ["merge_adds", "merge_adds_decrements"],
  },
  merge_overwrites: {
    does: "overwrites counts when it merges, even with older ones",
    mutants: ["merge_takes_theirs", "merge_takes_their_decrements"],
  },
  merge_swaps: {
    does: "swaps increments and decrements when it merges",
    mutants: ["tables_crossed"],
  },
  ignores_new_replicas: {
    does: "merges only the counts of replicas that it already knows",
    mutants: ["unknown_nodes_dropped"],
  },
  needs_increments: {
    does: "merges a replica's decrements only if that replica also has increments",
    mutants: ["decrements_of_strangers_dropped"],
  },
  missing_count: {
    does: "does not treat a missing count as 0 when it merges",
    mutants: ["missing_is_nan"],
  },
  skips_own_counts: {
    does: "skips its own counts when it merges, and so loses them in a restart",
    mutants: ["own_counts_not_merged", "own_decrements_not_merged"],
  },
  never_negative: {
    does: "does not let its value go below zero",
    mutants: ["floor_in_value", "floor_in_decrement", "distance_from_zero"],
  },
  decrement_counts_up: {
    does: "counts up when it should count down",
    mutants: ["value_adds_decrements", "decrements_negated_twice"],
  },
  wrong_sign: {
    does: "subtracts the increments from the decrements, instead of the other way around",
    mutants: ["value_has_wrong_sign"],
  },
  value_is_own_count: {
    does: "computes its value from its own updates only",
    mutants: ["value_is_own_count"],
  },
  update_replaces: {
    does: "sets a count to the amount, instead of adding the amount",
    mutants: ["decrement_replaces_count", "updates_replace_count"],
  },
  accepts_invalid: {
    does: "accepts an invalid amount instead of rejecting it",
    mutants: [
      "accepts_fractions",
      "accepts_negative",
      "negative_turns_round",
      "only_increments_refuse",
    ],
  },
  checks_too_late: {
    does: "counts an amount before it checks that the amount is valid",
    mutants: ["counts_and_then_refuses"],
  },
  shared_variable: {
    does: "keeps its data in a variable that all replicas in the program share",
    mutants: ["one_table_each_for_all"],
  },
  shares_state: {
    does: "shares data with a state that it merges or returns, instead of copying it",
    mutants: ["decrements_adopted"],
  },
} satisfies Families;
