// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  fast_reads_and_dispatch: {
    why: "A read takes one round if all answers agree. singledispatchmethod chooses the handler.",
    edits: [
      ["dataclass, field\n", "dataclass, field\nfrom functools import singledispatchmethod\n"],
      [
        `        match message:
            case Answer(number, copy):
                self.collect(sender, number, copy)
            case Ask(number, store):
                if store is not None and store > self.copy:
                    self.copy = store
                self.send(sender, Answer(number, self.copy))`,
        `        self.handle(message, sender)

    @singledispatchmethod
    def handle(self, answer, sender):
        self.collect(sender, answer.round, answer.copy)

    @handle.register
    def _(self, ask: Ask, sender):
        self.copy = max(self.copy, ask.store or self.copy)
        self.send(sender, Answer(ask.round, self.copy))`,
      ],
      [
        "        if pending.store is None:",
        `        is_read = isinstance(pending.command.body, Read)
        if pending.store is None and is_read and {*pending.answers.values()} == {copy}:
            self.context.reply(pending.command.id, copy.value)
        elif pending.store is None:`,
      ],
    ],
  },
} satisfies Variants;
