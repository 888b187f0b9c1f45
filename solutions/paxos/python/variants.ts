// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  announces_the_value: {
    why:
      "Announces the chosen value in an instance of a plain class.\nA node that knows the value answers clients and proposers with it.",
    edits: [
      [
        "class PaxosNode:",
        `class Chosen:
    def __init__(self, value: str) -> None:
        self.value = value


class PaxosNode:
    chosen: Chosen | None = None
`,
      ],
      [
        "        if self.attempt is None:",
        `        if self.chosen:
            self.learn(self.chosen)
        elif self.attempt is None:`,
      ],
      [
        "            case Prepare(ballot):",
        `            case Chosen():
                self.learn(message)
            case Prepare() | Accept() if self.chosen:
                self.send(sender, self.chosen)
            case Prepare(ballot):`,
      ],
      [
        `        for command in self.waiting:
            self.context.reply(command.id, attempt.value)`,
        `        self.send_to_all(Chosen(attempt.value))

    def learn(self, chosen: Chosen) -> None:
        self.chosen = chosen
        for command in self.waiting:
            self.context.reply(command.id, chosen.value)`,
      ],
    ],
  },
  messages_to_itself: {
    why: "Sends messages to itself over the network, and saves its acceptor as nested dicts.",
    edits: [
      ["import dataclass, field", "import asdict, dataclass, field"],
      [
        '        self.acceptor: Acceptor = context.load("acceptor") or Acceptor()',
        `        saved = context.load("acceptor") or {"promised": 0, "accepted": None}
        accepted = saved["accepted"] and Proposal(**saved["accepted"])
        self.acceptor = Acceptor(saved["promised"], accepted)`,
      ],
      ['save("acceptor", acceptor)', 'save("acceptor", asdict(acceptor))'],
      [
        `        """Sends a message. One for this node skips the network."""
        if to == self.context.id:
            self.on_message(to, message)
        else:
            self.context.send(to, message)`,
        "        self.context.send(to=to, message=message)",
      ],
    ],
  },
} satisfies Variants;
