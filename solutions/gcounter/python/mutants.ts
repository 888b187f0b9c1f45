// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  accepts_negative: {
    fails: "refuses",
    why: "It accepts negative amounts, which the next merge may undo.",
    edits: [
      ["not 0 <= amount <= AMOUNT_MAX", "amount > AMOUNT_MAX"],
    ],
  },
  adopts_merged_receipt: {
    fails: "arguments-untouched",
    why:
      "Each replica lists its amounts. A merge keeps the list of its argument, and a restarted replica then appends to it.",
    edits: [
      ["dict[NodeId, int]", "dict[NodeId, list[int]]"],
      [
        "self.counts[self.id] = self.counts.get(self.id, 0) + amount",
        "if amount > 0:\n            self.counts.setdefault(self.id, []).append(amount)",
      ],
      ["sum(self.counts.values())", "sum(map(sum, self.counts.values()))"],
      ["dict(self.counts)", "{node: list(each) for node, each in self.counts.items()}"],
      ["node, count in", "node, receipt in"],
      [
        "self.counts[node] = max(self.counts.get(node, 0), count)",
        "if len(receipt) > len(self.counts.get(node, [])):\n                self.counts[node] = receipt",
      ],
    ],
  },
  counts_in_class_attribute: {
    fails: "nothing-shared",
    why: "The counts are an attribute of the class, so all its instances share them.",
    edits: [
      [
        "class GCounter:\n",
        `class GCounter:
    counts: State = {}

`,
      ],
      ["        self.counts: State = {}\n", ""],
    ],
  },
  merge_adds: {
    fails: "merge-idempotent",
    why: "Merging adds the counts, so a state that arrives twice counts twice.",
    edits: [
      [
        "self.counts[node] = max(self.counts.get(node, 0), count)",
        "self.counts[node] = self.counts.get(node, 0) + count",
      ],
    ],
  },
  merge_adopts_argument: {
    fails: "arguments-untouched",
    why:
      "An empty replica keeps the dict that it merges, and its next increment changes that dict.",
    edits: [
      [
        "        for node, count",
        `        if not self.counts:
            self.counts = state
        for node, count`,
      ],
    ],
  },
  merge_takes_theirs: {
    fails: "monotone",
    why:
      "Merging takes the count that arrived last, so an old state that arrives late removes clicks.",
    edits: [
      ["self.counts[node] = max(self.counts.get(node, 0), count)", "self.counts[node] = count"],
    ],
  },
  one_table_for_all: {
    fails: "nothing-shared",
    why: "The counts are a variable of the module, so all replicas in a process share them.",
    edits: [
      [
        "class GCounter:",
        `counts: State = {}


class GCounter:`,
      ],
      ["self.counts: State = {}", "self.counts = counts"],
    ],
  },
  refuses_zero: {
    fails: "no-exception",
    why: "It rejects 0, which is a valid amount.",
    edits: [
      ["0 <= amount", "0 < amount"],
    ],
  },
  slots_handed_over: {
    fails: "nothing-shared",
    why:
      "Counts are objects, and merging keeps the other replica's object, so both replicas change it.",
    edits: [
      [
        "State = dict[NodeId, int]",
        `type State = dict[NodeId, Slot]


class Slot:
    def __init__(self) -> None:
        self.count = 0`,
      ],
      [
        "self.counts[self.id] = self.counts.get(self.id, 0) + amount",
        "self.counts.setdefault(self.id, Slot()).count += amount",
      ],
      ["sum(self.counts.values())", "sum(slot.count for slot in self.counts.values())"],
      ["node, count in", "node, slot in"],
      [
        "self.counts[node] = max(self.counts.get(node, 0), count)",
        "if node not in self.counts or slot.count > self.counts[node].count:\n                self.counts[node] = slot",
      ],
    ],
  },
  tells_news_only_once: {
    fails: "reading",
    why:
      "A state contains only the changes since the last one. If that one is lost, so are its clicks.",
    edits: [
      [
        "        self.counts: State = {}\n",
        `        self.counts: State = {}
        self.news: State = {}
`,
      ],
      [
        "self.counts[self.id] = self.counts.get(self.id, 0) + amount",
        "self.counts[self.id] = self.counts.get(self.id, 0) + amount\n        self.news[self.id] = self.counts[self.id]",
      ],
      ["return dict(self.counts)", "state, self.news = self.news, {}\n        return state"],
    ],
  },
  thirty_two_bits: {
    fails: "counts-alone",
    why: "Counts are cut to 32 bits, so large ones become negative.",
    edits: [
      [
        "self.counts[self.id] = self.counts.get(self.id, 0) + amount",
        "count = self.counts.get(self.id, 0) + amount\n        self.counts[self.id] = (count + 2**31) % 2**32 - 2**31",
      ],
    ],
  },
} satisfies Mutants;
