// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  dicts_as_messages: {
    why: "Sends dicts with a StrEnum as their kind, and keeps its values in a defaultdict.",
    edits: [
      [
        "from dataclasses import dataclass",
        `from collections import defaultdict
from dataclasses import dataclass
from enum import StrEnum, auto`,
      ],
      [
        `@dataclass(frozen=True)
class Ask:
    """Asks whether the term's leader may still answer this read."""

    id: str
    term: int


@dataclass(frozen=True)
class Confirm:
    id: str
    term: int`,
        `class Kind(StrEnum):
    ASK = auto()
    CONFIRM = auto()`,
      ],
      ["self.values: dict[str, int] = {}", "self.values: dict[str, int] = defaultdict(int)"],
      ["message: Ask | Confirm", "message: dict"],
      ["case Ask(id, term):", 'case {"kind": Kind.ASK, "term": term}:'],
      ["send(sender, Confirm(id, term))", 'send(sender, message | {"kind": Kind.CONFIRM})'],
      ["case Confirm(id, term):", 'case {"kind": Kind.CONFIRM, "id": id, "term": term}:'],
      ["self.values[key] = self.values.get(key, 0) + amount", "self.values[key] += amount"],
      ["Ask(get.id, term)", '{"kind": Kind.ASK, "id": get.id, "term": term}'],
    ],
  },
} satisfies Variants;
