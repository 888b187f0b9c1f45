// hidden: truthlab-hidden-7f3a
import type { Families } from "@/engine/mod.ts";

export default {
  changes_argument: {
    does: "changes a clock that it is given, instead of working on a copy",
    mutants: [
      "increment_changes_argument",
      "one_clock_for_all",
      "merge_changes_first",
      "compare_changes_clock",
      "changes_clocks_in_place",
    ],
  },
  first_event_lost: {
    does: "counts a replica's first event as 0 instead of 1",
    mutants: ["increment_starts_at_zero"],
  },
  increment_drops_others: {
    does: "drops the other replicas' counts when it increments",
    mutants: ["increment_forgets_others"],
  },
  increments_all: {
    does: "increments every replica's count instead of one",
    mutants: ["increment_everybody"],
  },
  merge_adds: {
    does: "adds the counts when it merges, instead of taking the larger one",
    mutants: ["merge_adds"],
  },
  merge_prefers_one: {
    does: "takes one clock's count when it merges, even if the other's is larger",
    mutants: ["merge_prefers_mine", "merge_takes_theirs"],
  },
  merge_takes_smaller: {
    does: "keeps the smaller count when it merges",
    mutants: ["merge_takes_smaller"],
  },
  merge_drops_names: {
    does: "merges only the replicas that one of the two clocks has",
    mutants: ["merge_own_keys_only", "merge_their_keys_only"],
  },
  merge_increments: {
    does: "also increments counts when it merges",
    mutants: ["merge_ticks"],
  },
  compare_skips_names: {
    does: "skips a replica that is missing from one clock when it compares",
    mutants: [
      "own_keys_only",
      "other_keys_only",
      "names_of_the_longer",
      "shared_keys_only",
      "missing_is_nan",
    ],
  },
  never_concurrent: {
    does: "never reports two clocks as concurrent",
    mutants: [
      "concurrent_is_before",
      "concurrent_is_after",
      "concurrent_is_equal",
      "first_difference_decides",
    ],
  },
  compares_sums: {
    does: "compares the sums of the counts, instead of each replica's count",
    mutants: ["compare_totals", "strangers_are_concurrent"],
  },
  never_equal: {
    does: "does not recognize two equal clocks as equal",
    mutants: ["equal_is_before", "equal_is_concurrent", "same_object_is_equal"],
  },
  too_strict: {
    does: "puts a clock before another only if every count is strictly smaller",
    mutants: ["strictly_less_everywhere", "equal_counts_conflict"],
  },
  equal_count_differs: {
    does: "treats an equal count as larger or smaller when it compares",
    mutants: ["equal_count_is_ahead", "equal_count_is_behind"],
  },
  one_count_decides: {
    does: "orders two clocks by a single count, instead of checking all of them",
    mutants: ["one_count_is_enough"],
  },
  sizes_decide: {
    does: "calls two clocks concurrent if they have different numbers of replicas",
    mutants: ["unequal_sizes_are_concurrent"],
  },
  reversed: {
    does: 'swaps "before" and "after"',
    mutants: ["swapped"],
  },
  compares_as_text: {
    does: 'compares counts as text, where "10" is smaller than "9"',
    mutants: ["compare_as_text"],
  },
} satisfies Families;
