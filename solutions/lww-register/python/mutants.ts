// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  clock_lost_in_a_crash: {
    fails: "survives-restart",
    why:
      "The latest time is not part of the state. After a crash, a write may be earlier than a value that was read before.",
    edits: [
      [
        "self.id = id\n",
        `self.id = id
        self.latest = 0
`,
      ],
      [
        "mine = self.written\n",
        `mine = self.written
        if mine.writer != "":
            self.latest = max(self.latest, state.time)
`,
      ],
      ["max(now, self.written.time + 1)", "self.latest = max(now, self.latest + 1)"],
    ],
  },
  compares_none_with_text: {
    fails: "no-exception",
    why: "Values break ties, but the None of a delete cannot be compared with a string.",
    edits: [
      ["state.writer) > (mine.time, mine.writer)", "state.value) > (mine.time, mine.value)"],
    ],
  },
  empty_text_is_nothing: {
    fails: "writes-alone",
    why: "It returns None if the value is an empty text.",
    edits: [
      ["return self.written.value", "return self.written.value or None"],
    ],
  },
  larger_value_wins: {
    fails: "later-wins",
    why: "Merging compares the values and keeps the larger text, whenever it was written.",
    edits: [
      [
        "(state.time, state.writer) > (mine.time, mine.writer)",
        'mine.time == 0 or (state.value or "", state.time) > (mine.value or "", mine.time)',
      ],
    ],
  },
  latest_clock_wins_reads: {
    fails: "reading",
    why: "Reading a value gives it a later time, so it wins against newer writes.",
    edits: [
      ["import dataclass", "import dataclass, replace"],
      [
        "return self.written.value",
        "self.written = replace(self.written, time=self.written.time + 1)\n        return self.written.value",
      ],
    ],
  },
  merge_takes_theirs: {
    fails: "merge-commutative",
    why: "The state that was merged last wins, however old it is.",
    edits: [
      [
        `        mine = self.written
        if (state.time, state.writer) > (mine.time, mine.writer):
            self.written = state`,
        "        self.written = state",
      ],
    ],
  },
  one_register_for_all: {
    fails: "nothing-shared",
    why: "The value is an attribute of the class, so all replicas in a process share it.",
    edits: [
      [
        "class LWWRegister:\n",
        `class LWWRegister:
    written = State(value=None, time=0, writer="")

`,
      ],
      ['        self.written = State(value=None, time=0, writer="")\n', ""],
      ["self.written = state", "LWWRegister.written = state"],
      ["self.written = State(value, time", "LWWRegister.written = State(value, time"],
    ],
  },
  tie_clears_value: {
    fails: "merge-idempotent",
    why: "It treats equal times as a conflict and clears the value, so a duplicate deletes it.",
    edits: [
      [
        "        if (state.time,",
        `        if state.time == mine.time:
            self.written = State(None, mine.time, mine.writer)
        elif (state.time,`,
      ],
    ],
  },
  writes_into_what_it_was_given: {
    fails: "arguments-untouched",
    why: "Merging keeps the object that it gets, and the next write changes that object.",
    edits: [
      ["@dataclass(frozen=True)", "@dataclass"],
      [
        "self.written = State(value, time, self.id)",
        "written = self.written\n        written.value, written.time, written.writer = value, time, self.id",
      ],
    ],
  },
} satisfies Mutants;
