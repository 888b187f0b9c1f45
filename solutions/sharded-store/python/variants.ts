// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  bare_configs_and_named_tuples: {
    why: "A configuration goes into the log as it is, and receipts are named tuples.",
    edits: [
      ["from dataclasses", "from collections import namedtuple\nfrom dataclasses"],
      [
        `@dataclass(frozen=True)
class Receipt:
    """Confirms that a handover is in the new owner's log."""

    number: int
    shard: int


@dataclass(frozen=True)
class Switch:
    config: Config`,
        `Receipt = namedtuple("Receipt", "number shard")`,
      ],
      ["Receipt | Switch", "Receipt | Config"],
      ["case Switch(config):", "case Config() as config:"],
      ["append(Switch(config))", "append(config)"],
    ],
  },
} satisfies Variants;
