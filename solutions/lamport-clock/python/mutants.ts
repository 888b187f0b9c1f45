// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  changes_frozen_stamp: {
    fails: "no-exception",
    why: "It writes the time of the receipt into the timestamp that it received, which is frozen.",
    edits: [
      [
        "self.time = max(self.time, stamp.time)",
        "self.time = stamp.time = max(self.time, stamp.time)",
      ],
    ],
  },
  compare_changes_stamps: {
    fails: "stamps-kept",
    why: "Comparing two timestamps sets a field in them.",
    edits: [
      ["@dataclass(frozen=True)", "@dataclass"],
      [
        "    node: NodeId\n",
        `    node: NodeId
    seen: bool = False
`,
      ],
      ["    if one.time !=", "    one.seen = other.seen = True\n    if one.time !="],
    ],
  },
  compare_is_boolean: {
    fails: "answers",
    why:
      "It returns True or False instead of a number, so sorting never finds a smaller timestamp.",
    edits: [
      [
        `    if one.time != other.time:
        return one.time - other.time
    if one.node == other.node:
        return 0
    return -1 if one.node < other.node else 1`,
        "    return (one.time, one.node) < (other.time, other.node)",
      ],
    ],
  },
  counts_to_nine: {
    fails: "one-node",
    why: "The counter has a single digit, so 0 follows 9.",
    edits: [
      ["self.time += 1", "self.time = (self.time + 1) % 10"],
    ],
  },
  hands_out_its_own_stamp: {
    fails: "stamps-kept",
    why: "The clock always returns the same object, so the next event changes earlier timestamps.",
    edits: [
      ["@dataclass(frozen=True)", "@dataclass"],
      ["        self.node = node\n        self.time = 0", "        self.stamp = Stamp(0, node)"],
      [
        "        self.time += 1\n        return Stamp(self.time, self.node)",
        "        self.stamp.time += 1\n        return self.stamp",
      ],
      [
        "self.time = max(self.time, stamp.time)",
        "self.stamp.time = max(self.stamp.time, stamp.time)",
      ],
    ],
  },
  pool_of_stamps: {
    fails: "stamps-kept",
    why: "It reuses 16 timestamp objects in turn.",
    edits: [
      ["@dataclass(frozen=True)", "@dataclass"],
      [
        "        self.time = 0",
        "        self.time = self.count = 0\n        self.pool: dict[int, Stamp] = {}",
      ],
      [
        "        return Stamp(self.time, self.node)",
        `        self.count += 1
        stamp = self.pool.setdefault(self.count % 16, Stamp(0, self.node))
        stamp.time = self.time
        return stamp`,
      ],
    ],
  },
  receive_changes_message: {
    fails: "stamps-kept",
    why: "It writes the time of the receipt into the timestamp that it received.",
    edits: [
      ["@dataclass(frozen=True)", "@dataclass"],
      [
        "self.time = max(self.time, stamp.time)\n        return self.tick()",
        `self.time = max(self.time, stamp.time) + 1
        stamp.time, stamp.node = self.time, self.node
        return stamp`,
      ],
    ],
  },
  smaller_or_not: {
    fails: "antisymmetric",
    why: "It never returns 0, so if two times are equal, each timestamp comes after the other.",
    edits: [
      [
        `    if one.time != other.time:
        return one.time - other.time
    if one.node == other.node:
        return 0
    return -1 if one.node < other.node else 1`,
        "    return -1 if one.time < other.time else 1",
      ],
    ],
  },
  static_counter: {
    fails: "clocks-apart",
    why: "The counter is an attribute of the class, so all clocks share it.",
    edits: [
      [
        "class LamportClock:\n",
        `class LamportClock:
    time = 0

`,
      ],
      ["        self.time = 0\n", ""],
      ["self.time += 1", "LamportClock.time += 1"],
      ["self.time = max", "LamportClock.time = max"],
    ],
  },
  what_is_named_first_is_earlier: {
    fails: "remembers-nothing",
    why: "There is no clock. Comparing makes up an order, and remembers it for the next time.",
    edits: [
      ["        self.time = max(self.time, stamp.time)\n", ""],
      [
        "def compare(",
        `order: list[tuple[int, NodeId]] = []


def compare(`,
      ],
      [
        `    if one.time != other.time:
        return one.time - other.time
    if one.node == other.node:
        return 0
    return -1 if one.node < other.node else 1`,
        `    first, second = (one.time, one.node), (other.time, other.node)
    if first == second:
        return 0
    if first in order and second in order:
        return order.index(first) - order.index(second)
    if second in order:
        order.insert(order.index(second), first)
    else:
        order.extend([second] if first in order else [first, second])
    return -1`,
      ],
    ],
  },
} satisfies Mutants;
