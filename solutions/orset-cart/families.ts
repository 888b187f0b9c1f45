// hidden: truthlab-hidden-7f3a
import type { Families } from "@/engine/mod.ts";

export default {
  no_tombstones: {
    does: "forgets what it has removed, so a merge brings removed items back",
    mutants: [
      "union_of_both",
      "reading_tidies_up",
      "context_forgets_removes",
      "tombstone_used_once",
    ],
  },
  removes_not_merged: {
    does: "ignores other replicas' removes when it merges",
    mutants: ["tombstones_stay_at_home", "known_adds_stay_live"],
  },
  merge_undoes_removes: {
    does: "lets an old state undo its own removes when it merges",
    mutants: ["merge_replaces_tombstones", "merge_revives_adds"],
  },
  merge_drops_adds: {
    does: "drops its own adds when it merges a state that lacks them",
    mutants: ["merge_replaces_adds", "article_taken_over", "missing_is_removed"],
  },
  merge_counts_twice: {
    does: "counts an add again on every merge",
    mutants: ["merge_adds_quantities"],
  },
  removes_by_name: {
    does: "never lets a removed item be added again",
    mutants: ["removed_for_ever", "tombstone_is_the_name"],
  },
  remove_wins: {
    does: "lets a remove delete concurrent adds that it had not seen",
    mutants: ["remove_wins"],
  },
  removes_too_little: {
    does: "removes only some of the adds of an item that it has seen",
    mutants: ["removes_one_add", "removes_own_adds_only"],
  },
  removes_everything: {
    does: "removes all items instead of the given one",
    mutants: ["remove_empties_cart"],
  },
  tags_restart: {
    does: "loses an add that is made after a restart",
    mutants: ["numbers_begin_anew"],
  },
  reuses_removed_tags: {
    does: "loses an add that is made after a remove",
    mutants: ["counts_living_tags"],
  },
  tags_without_id: {
    does: "mistakes adds at two replicas for the same add",
    mutants: ["tag_without_the_replica"],
  },
  tags_not_unique: {
    does: "mixes up two adds at the same replica, and so loses one of them",
    mutants: [
      "tag_is_the_replica",
      "tag_is_replica_and_name",
      "tag_is_the_name",
      "add_replaces_own_add",
    ],
  },
  no_sum: {
    does: "does not add up the quantities of an item's adds",
    mutants: ["larger_quantity", "last_quantity", "one_for_each_add"],
  },
  lists_removed: {
    does: "lists a removed item with the quantity 0, instead of leaving it out",
    mutants: ["lists_what_is_gone", "shows_what_is_gone"],
  },
  confuses_names: {
    does: 'treats 1 and "1" as the same item',
    mutants: [
      "names_as_text",
      "numbers_become_text",
      "removes_what_looks_alike",
      "remove_compares_loosely",
      "loose_equality_on_remove",
    ],
  },
  accepts_invalid: {
    does: "accepts an invalid quantity instead of rejecting it",
    mutants: ["accepts_fractions", "accepts_negative", "accepts_zero"],
  },
  checks_too_late: {
    does: "keeps an add even though it rejects its quantity",
    mutants: ["adds_and_then_refuses"],
  },
  shared_variable: {
    does: "keeps its data in a variable that all replicas in the program share",
    mutants: ["one_list_of_adds_for_all"],
  },
} satisfies Families;
