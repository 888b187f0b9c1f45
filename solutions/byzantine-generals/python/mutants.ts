// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  passes_silence_on: {
    fails: "only-orders",
    why: "If the commander says nothing, the lieutenant sends None, which is not an order.",
    edits: [[`get(COMMANDER, "retreat")`, "get(COMMANDER)"]],
  },
  gives_up_without_an_order: {
    fails: "decides",
    why: "A lieutenant that gets no order does nothing at all.",
    edits: [[
      `self.order = self.heard.get(COMMANDER, "retreat")`,
      `if COMMANDER not in self.heard:
                return
            self.order = self.heard[COMMANDER]`,
    ]],
  },
  rounds_are_too_short: {
    fails: "ic2",
    why: "Half of the messages arrive after the round is over.",
    edits: [["ROUND_MS = 50", "ROUND_MS = 25"]],
  },
  expects_every_vote: {
    fails: "no-exception",
    why: "A silent traitor causes a KeyError.",
    edits: [["self.heard.get(other)", "self.heard[other]"]],
  },
} satisfies Mutants;
