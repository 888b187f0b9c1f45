// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  messages_with_methods: {
    why: "Messages have slots, and a method that the backup calls.",
    edits: [
      ["@dataclass(frozen=True)\nclass Message:", "@dataclass(slots=True)\nclass Message:"],
      ["@dataclass(frozen=True)\nclass State", "@dataclass(slots=True)\nclass State"],
      ["@dataclass(frozen=True)\nclass Forward", "@dataclass(slots=True)\nclass Forward"],
      ["@dataclass(frozen=True)\nclass Ack", "class Ack"],
      [
        "    answers: dict[str, str]\n",
        `    answers: dict[str, str]

    def apply_to(self, server):
        server.values, server.answers = self.values, self.answers
`,
      ],
      [
        "    command: Command\n",
        `    command: Command

    def apply_to(self, server):
        server.execute(self.command)
`,
      ],
      [
        `match message:
                case Forward(command=command):
                    self.execute(command)
                case State(values=values, answers=answers):
                    self.values = values
                    self.answers = answers`,
        "message.apply_to(self)",
      ],
    ],
  },
} satisfies Variants;
