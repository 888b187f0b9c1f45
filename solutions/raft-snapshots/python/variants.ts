// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  log_in_a_deque: {
    why: "Keeps and saves its log as a deque, and takes a snapshot after every commit.",
    edits: [
      [
        "from dataclasses import dataclass",
        `from collections import deque
from dataclasses import dataclass`,
      ],
      [
        "from enum import Enum, auto",
        `from enum import Enum, auto
from itertools import islice`,
      ],
      ["APPLIED_MAX = 3", "APPLIED_MAX = 0"],
      ["self.log: list[Entry] = []", "self.log: deque[Entry] = deque()"],
      [
        "self.entries_after(index) if is_match else []",
        "deque(self.entries_after(index) if is_match else [])",
      ],
      [
        "self.log[index - self.snapshot.index :]",
        "list(islice(self.log, index - self.snapshot.index, None))",
      ],
      [
        "                del self.log[index - self.snapshot.index - 1 :]",
        `                while self.last_index() >= index:
                    self.log.pop()`,
      ],
      [
        `        self.log = self.entries_after(index)
`,
        `        for _ in range(index - self.snapshot.index):
            self.log.popleft()
`,
      ],
    ],
  },
  saves_its_attributes: {
    why:
      "Saves a dict of its attributes, with a named tuple as the snapshot.\nCopies the state machine's state before it keeps it.",
    edits: [
      [
        "from enum import Enum, auto",
        `from enum import Enum, auto
from typing import NamedTuple`,
      ],
      [
        "APPLIED_MAX = 3",
        `APPLIED_MAX = 3
DURABLE = ("term", "voted_for", "log", "snapshot")`,
      ],
      [
        `@dataclass(frozen=True)
class Snapshot:`,
        "class Snapshot(NamedTuple):",
      ],
      ["self.term, self.voted_for, self.log, self.snapshot = saved", "vars(self).update(saved)"],
      ["self.context.snapshot()", "dict(self.context.snapshot())"],
      [
        "saved = (self.term, self.voted_for, self.log, self.snapshot)",
        "saved = {name: getattr(self, name) for name in DURABLE}",
      ],
    ],
  },
} satisfies Variants;
