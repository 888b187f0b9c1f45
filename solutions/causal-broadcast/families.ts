// hidden: truthlab-hidden-7f3a
import type { Families } from "@/engine/mod.ts";

export default {
  fifo_only: {
    does:
      "keeps each author's posts in order, but does not wait for everything that the author had read",
    mutants: [
      "first_in_first_out_only",
      "has_arrived_is_enough",
      "lamport_stamps",
      "one_more_may_be_missing",
      "past_without_others",
      "some_cause_is_enough",
      "past_is_one_post_old",
    ],
  },
  too_few_causes: {
    does: "waits for only a few of a post's causes, instead of all of them",
    mutants: [
      "after_the_last_one_read",
      "checks_first_and_last_parent",
      "four_causes_at_most",
      "four_parents_at_most",
      "three_parents_at_most",
    ],
  },
  skips_own_order: {
    does: "delivers a post without waiting for its author's earlier posts",
    mutants: ["author_is_not_looked_at", "skips_what_is_missing"],
  },
  early_posts_stuck: {
    does: "drops a post that arrives too early, or does not check it again after every delivery",
    mutants: [
      "drops_what_is_early",
      "held_posts_looked_at_once",
      "only_the_first_held_post",
      "skips_after_removing",
      "one_pass_after_a_delivery",
      "one_pass_over_held_posts",
      "newest_held_first",
      "one_held_post_an_author",
      "room_for_two",
    ],
  },
  waits_for_equal_counts: {
    does: "holds a post back forever if it has delivered more than the author had seen",
    mutants: ["waits_for_equal_counters"],
  },
  delivers_duplicates: {
    does: "delivers a post again when a duplicate arrives",
    mutants: ["duplicates_are_delivered", "not_twice_in_a_row"],
  },
  same_text: {
    does: "treats two posts with the same text as duplicates",
    mutants: ["told_apart_by_text"],
  },
  places_by_author: {
    does: "numbers its deliveries separately for each author",
    mutants: ["places_by_author"],
  },
} satisfies Families;
