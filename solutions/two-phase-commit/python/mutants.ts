// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  always_aborts: {
    fails: "commits-if-possible",
    why: "The coordinator aborts every transaction, even if all participants say yes.",
    edits: [[`transaction.outcome = "commit"`, `transaction.outcome = "abort"`]],
  },
  first_answer_decides: {
    fails: "everybody-can",
    why: "The coordinator commits after the first yes.",
    edits: [["== len(self.context.peers)", "== 1"]],
  },
  aborts_after_a_crash: {
    fails: "agree",
    why: "After a restart, a participant aborts every transaction whose outcome it does not know.",
    edits: [[
      `if state == "commit" or state == "abort":
                self.context.reply(id, state)`,
      `self.context.reply(id, "commit" if state == "commit" else "abort")`,
    ]],
  },
  asks_only_once: {
    fails: "finishes",
    why: "Nothing is sent again, so a single lost message can leave a node waiting forever.",
    edits: [[
      `name: str) -> None:
        self.send_all()`,
      `name: str) -> None:
        pass`,
    ]],
  },
  forgets_after_one_confirmation: {
    fails: "keeps-commits",
    why: "The coordinator deletes a transaction as soon as one participant has confirmed it.",
    edits: [
      [
        "transaction = self.transactions[message.id]",
        "transaction = self.transactions.get(message.id)\n        if transaction is None:\n            return",
      ],
      ["transaction.done.add(sender)", "del self.transactions[message.id]"],
    ],
  },
  saves_its_function: {
    fails: "no-exception",
    why: "A participant saves itself with its context and can_commit, which are no data.",
    edits: [[`save("states", self.states)`, `save("states", self)`]],
  },
} satisfies Mutants;
