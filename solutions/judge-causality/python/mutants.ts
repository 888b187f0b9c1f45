// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  somebody_has_seen_it: {
    fails: "answer-first",
    why: "It accepts a delivery if any reader has seen the causes.",
    edits: [["set()) - seen", "set()).difference(*self.seen.values())"]],
  },
  expects_a_known_node: {
    fails: "no-exception",
    why: "The first event of a node raises a KeyError.",
    edits: [["self.seen.setdefault(event.node, set())", "self.seen[event.node]"]],
  },
} satisfies Mutants;
