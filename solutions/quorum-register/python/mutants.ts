// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  answers_every_time: {
    fails: "once",
    why: "The round stays open until all have answered, so further answers reply again.",
    edits: [[
      "del self.rounds[number]",
      `if pending.store is None or len(pending.answers) > len(self.context.peers):
            del self.rounds[number]`,
    ]],
  },
  does_not_count_itself: {
    fails: "any-majority",
    why:
      "A node does not ask itself, but still waits for answers from more than half of all nodes.",
    edits: [["[self.context.id, *self.context.peers]", "self.context.peers"]],
  },
  last_message_wins: {
    fails: "latest-write",
    why: "A node stores every value that arrives, even if it already has a newer one.",
    edits: [[" and store > self.copy", ""]],
  },
  none_becomes_a_text: {
    fails: "only-written",
    why: 'A read before the first write returns the text "None".',
    edits: [["pending.store.value)", "str(pending.store.value))"]],
  },
  expects_no_late_answer: {
    fails: "no-exception",
    why: "An answer to a finished round raises a KeyError.",
    edits: [["self.rounds.get(number)", "self.rounds[number]"]],
  },
} satisfies Mutants;
