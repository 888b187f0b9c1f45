// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  enum_and_tuples: {
    why: "Accuses with a StrEnum, sends its news as tuples, and has its own class for pings.",
    edits: [
      ["import dataclass, replace\n", "import dataclass, replace\nfrom enum import StrEnum\n"],
      [
        "class Member:",
        `class Accusation(StrEnum):
    SUSPECT = "suspect"
    DEAD = "dead"


@dataclass(frozen=True)
class TimedPing(Ping):
    sent_ms: float = 0


class Member:`,
      ],
      ["status=status))", "status=Accusation(status)))"],
      [
        "Ping(seq, self.take_news(target))",
        "TimedPing(seq, self.take_news(target), self.context.now())",
      ],
      ["        return news\n", "        return tuple(news)\n"],
    ],
  },
} satisfies Variants;
