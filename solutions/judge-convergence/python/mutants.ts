// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  all_lists_equal: {
    fails: "on-its-way",
    why: "It expects all nodes to show the same list at any time.",
    edits: [["frozenset(event.updates)", `"all"`]],
  },
  ids_as_numbers: {
    fails: "no-exception",
    why: "It converts ids to numbers, but an id may contain a letter.",
    edits: [["frozenset(event.updates)", "frozenset(map(int, event.updates))"]],
  },
} satisfies Mutants;
