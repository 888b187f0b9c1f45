// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  accepts_negative: {
    fails: "refuses",
    why: "It accepts negative amounts, which reduce a count that must only grow.",
    edits: [
      ["not 0 <= amount <= AMOUNT_MAX", "amount > AMOUNT_MAX"],
    ],
  },
  decrements_adopted: {
    fails: "nothing-shared",
    why:
      "A replica without decrements keeps the dict with those of the other, and then both change it.",
    edits: [
      ["dict(self.down)", "self.down"],
      [
        "keep_larger(self.down, state.down)",
        "self.down = self.down or state.down\n        keep_larger(self.down, state.down)",
      ],
    ],
  },
  floor_in_value: {
    fails: "below-zero",
    why: "The value is never below zero, although the real difference may be.",
    edits: [
      [
        "sum(self.up.values()) - sum(self.down.values())",
        "max(0, sum(self.up.values()) - sum(self.down.values()))",
      ],
    ],
  },
  floor_throws: {
    fails: "no-exception",
    why:
      "It rejects a decrement below zero, although other replicas may have increments that this one does not know.",
    edits: [
      [
        "        add(self.down,",
        `        if amount > self.value():
            raise ValueError("Nothing is left")
        add(self.down,`,
      ],
    ],
  },
  merge_adds_decrements: {
    fails: "merge-idempotent",
    why: "Merging adds the decrements, so a state that arrives twice subtracts them twice.",
    edits: [
      [
        "keep_larger(self.down, state.down)",
        "for node, count in state.down.items():\n            self.down[node] = self.down.get(node, 0) + count",
      ],
    ],
  },
  merge_updates_dicts: {
    fails: "merge-commutative",
    why: "Merging takes the counts that arrived last, even if they are older.",
    edits: [
      ["mine[node] = max(mine.get(node, 0), count)", "mine[node] = count"],
    ],
  },
  one_table_each_for_all: {
    fails: "nothing-shared",
    why: "The decrements are a variable of the module, so all replicas in a process share them.",
    edits: [
      [
        "class PNCounter:",
        `everybody: Counts = {}


class PNCounter:`,
      ],
      ["self.down: Counts = {}", "self.down = everybody"],
    ],
  },
  own_decrements_not_merged: {
    fails: "survives-restart",
    why: "Merging skips the replica's own decrements, so they are gone after a crash.",
    edits: [
      [
        "keep_larger(self.down, state.down)",
        "others = {node: n for node, n in state.down.items() if node != self.id}\n        keep_larger(self.down, others)",
      ],
    ],
  },
  state_hands_over_decrements: {
    fails: "reading",
    why: "state() hands the decrements over, and the replica forgets them.",
    edits: [
      [
        "return State(dict(self.up), dict(self.down))",
        "down, self.down = self.down, {}\n        return State(dict(self.up), down)",
      ],
    ],
  },
} satisfies Mutants;
