// hidden: truthlab-hidden-7f3a
import type { Families } from "@/engine/mod.ts";

export default {
  merge_adds: {
    does: "adds the counts when it merges, instead of taking the larger one",
    mutants: ["merge_adds", "merge_adds_larger", "merge_adds_others"],
  },
  merge_overwrites: {
    does: "overwrites counts when it merges, even with older ones",
    mutants: ["merge_takes_theirs", "merge_replaces_all", "merge_takes_others"],
  },
  merge_takes_smaller: {
    does: "keeps the smaller count when it merges",
    mutants: ["merge_takes_smaller"],
  },
  merge_keeps_known: {
    does: "never updates a count that it already has when it merges",
    mutants: ["merge_keeps_first_count"],
  },
  ignores_new_replicas: {
    does: "merges only the counts of replicas that it already knows",
    mutants: ["merges_own_name_only"],
  },
  missing_count: {
    does: "does not treat a missing count as 0 when it merges",
    mutants: ["missing_is_nan", "other_names_are_nan"],
  },
  skips_own_count: {
    does: "skips its own count when it merges, and so loses it in a restart",
    mutants: ["own_count_not_merged"],
  },
  compares_totals: {
    does: "keeps only the larger total when it merges, instead of a count for each replica",
    mutants: ["larger_total_wins", "one_slot_for_all", "total_in_the_state"],
  },
  compares_as_text: {
    does: 'compares counts as text, where "9" is larger than "10"',
    mutants: ["compares_as_text"],
  },
  sends_own_count: {
    does: "puts only its own count into its state",
    mutants: ["state_is_own_count"],
  },
  value_is_own_count: {
    does: "returns only its own count as the value",
    mutants: ["value_is_own_count"],
  },
  value_is_largest: {
    does: "returns the largest count as the value, instead of the sum",
    mutants: ["value_is_largest_count"],
  },
  stale_value: {
    does: "caches its value, and does not update it after a merge",
    mutants: ["value_is_remembered"],
  },
  ignores_amount: {
    does: "adds 1 for each increment, whatever the amount",
    mutants: ["increment_adds_one"],
  },
  increment_replaces: {
    does: "sets its count to the amount, instead of adding the amount",
    mutants: ["increment_replaces_count"],
  },
  increments_total: {
    does: "adds an increment to the total of all replicas, and stores that as its own count",
    mutants: ["increment_starts_from_total"],
  },
  accepts_invalid: {
    does: "accepts an invalid amount instead of rejecting it",
    mutants: ["accepts_fractions", "accepts_negative", "ignores_strange_amounts"],
  },
  checks_too_late: {
    does: "counts an amount before it checks that the amount is valid",
    mutants: ["counts_and_then_refuses"],
  },
  shared_variable: {
    does: "keeps its data in a variable that all replicas in the program share",
    mutants: ["one_table_for_all"],
  },
  shares_state: {
    does: "shares data with a state that it merges or returns, instead of copying it",
    mutants: ["merge_adopts_argument", "slots_handed_over"],
  },
} satisfies Families;
