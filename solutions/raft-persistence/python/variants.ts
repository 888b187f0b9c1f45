// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  journal_of_changes: {
    why: "Saves only what has changed, as numbered tuples that begin with an enum.",
    edits: [
      [
        "from dataclasses import",
        `import itertools
from dataclasses import`,
      ],
      [
        "class RaftNode:",
        `class Change(Enum):
    VOTE = auto()
    LOG = auto()


class RaftNode:`,
      ],
      [
        `        if saved := context.load("state"):
            self.term, self.voted_for, self.log = saved`,
        `        for self.change_count in itertools.count():
            match context.load(f"change {self.change_count}"):
                case (Change.VOTE, term, voted_for):
                    self.term, self.voted_for = term, voted_for
                case (Change.LOG, kept, entries):
                    self.log[kept:] = entries
                case None:
                    break
        self.saved_vote = (self.term, self.voted_for)
        self.saved_length = len(self.log)`,
      ],
      [
        "                del self.log[index - 1 :]",
        `                del self.log[index - 1 :]
                self.saved_length = min(self.saved_length, index - 1)`,
      ],
      [
        '        self.context.save("state", (self.term, self.voted_for, self.log))',
        `        if self.saved_vote != (self.term, self.voted_for):
            self.saved_vote = (self.term, self.voted_for)
            self.record(Change.VOTE, *self.saved_vote)
        if self.saved_length < len(self.log):
            self.record(Change.LOG, self.saved_length, self.log[self.saved_length :])
            self.saved_length = len(self.log)

    def record(self, *change: object) -> None:
        self.context.save(f"change {self.change_count}", change)
        self.change_count += 1`,
      ],
    ],
  },
  plain_class_on_disk: {
    why:
      "Writes an instance of a plain class with slots, whose log is a dict by index.\nSyncs after each write, and after loading.",
    edits: [
      [
        "class RaftNode:",
        `class Disk:
    __slots__ = ("entries", "vote")

    def __init__(self, vote: dict[int, NodeId | None], log: list[Entry]) -> None:
        self.vote = vote
        self.entries = dict(enumerate(log, 1))

    def read_log(self) -> list[Entry]:
        return [self.entries[index + 1] for index in range(len(self.entries))]


class RaftNode:`,
      ],
      [
        `        if saved := context.load("state"):
            self.term, self.voted_for, self.log = saved`,
        `        if disk := context.load("state"):
            [(self.term, self.voted_for)] = disk.vote.items()
            self.log = disk.read_log()
            context.sync()`,
      ],
      [
        '        self.context.save("state", (self.term, self.voted_for, self.log))',
        `        self.context.write("state", Disk({self.term: self.voted_for}, self.log))
        self.context.sync()`,
      ],
    ],
  },
} satisfies Variants;
