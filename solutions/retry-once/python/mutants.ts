// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  shop_forgets: {
    fails: "charged",
    why: "The shop does not save its open orders, so a crash loses them.",
    edits: [[
      `= command
        self.context.save("open", self.open)`,
      "= command",
    ]],
  },
  saves_before_it_replies: {
    fails: "confirmed",
    why:
      "The shop closes an order before it replies. After a crash in between, the customer gets no reply.",
    edits: [[
      `self.context.reply(paid.id)
        self.context.save("open", self.open)`,
      `self.context.save("open", self.open)
        self.context.reply(paid.id)`,
    ]],
  },
  charges_before_it_saves: {
    fails: "right-lines",
    why:
      "The bank charges an order before it saves it. After a crash in between, it uses the same line again.",
    edits: [[
      `self.context.save("charged", self.charged)
            self.context.apply(len(self.charged), order)`,
      `self.context.apply(len(self.charged), order)
            self.context.save("charged", self.charged)`,
    ]],
  },
  confirms_at_once: {
    fails: "paid-means-charged",
    why: "The shop tells its customer that the order is paid before it has asked the bank.",
    edits: [[
      "self.open[command.body.number] =",
      `self.context.reply(command.id)
        self.open[command.body.number] =`,
    ]],
  },
  expects_one_answer: {
    fails: "no-exception",
    why: "The second answer to an order raises a KeyError.",
    edits: [["pop(number, None)", "pop(number)"]],
  },
} satisfies Mutants;
