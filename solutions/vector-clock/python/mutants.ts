// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  answers_in_capitals: {
    fails: "answers",
    why: 'It returns "CONCURRENT" in capitals, which is not one of the four results.',
    edits: [
      ['"concurrent"', '"CONCURRENT"'],
    ],
  },
  compare_changes_clock: {
    fails: "arguments-kept",
    why: "Comparing adds missing names with the count 0 to the first clock.",
    edits: [
      ["difference = one.get(node, 0)", "difference = one.setdefault(node, 0)"],
    ],
  },
  concurrent_is_before: {
    fails: "concurrent",
    why: 'If each clock is ahead in some count, it returns "before" instead of "concurrent".',
    edits: [
      ['return "concurrent"', 'return "before"'],
    ],
  },
  equal_is_concurrent: {
    fails: "irreflexive",
    why: "It calls two equal clocks concurrent.",
    edits: [
      ['else "equal"', 'else "concurrent"'],
    ],
  },
  increment_changes_argument: {
    fails: "arguments-untouched",
    why: "Incrementing changes the given clock instead of a copy.",
    edits: [
      [
        "return clock | {node: clock.get(node, 0) + 1}",
        "clock[node] = clock.get(node, 0) + 1\n    return clock",
      ],
    ],
  },
  increment_prunes: {
    fails: "knows-everybody",
    why: "An increment keeps only the last 20 replicas of a clock.",
    edits: [
      ["return clock |", "return dict(list(clock.items())[-20:]) |"],
    ],
  },
  increment_stops_at_nine: {
    fails: "own-step",
    why: "Counts never exceed nine.",
    edits: [
      ["clock.get(node, 0) + 1", "min(9, clock.get(node, 0) + 1)"],
    ],
  },
  merge_ticks: {
    fails: "merge-idempotent",
    why: "Merging adds 1 to the count of every replica in the second clock.",
    edits: [
      ["max(merged.get(node, 0), count)", "max(merged.get(node, 0), count) + 1"],
    ],
  },
  merge_updates_first_dict: {
    fails: "arguments-untouched",
    why: "Merging writes the larger counts into the first clock.",
    edits: [
      ["merged = dict(one)", "merged = one"],
    ],
  },
  missing_name_raises: {
    fails: "no-exception",
    why: "Incrementing expects that the clock already has the name.",
    edits: [
      ["clock.get(node, 0) + 1", "clock[node] + 1"],
    ],
  },
  numbers_its_own_events: {
    fails: "nothing-shared",
    why: "The number of the last event is a variable of the module, so all clocks share it.",
    edits: [
      [
        "def create()",
        `events = 0


def create()`,
      ],
      [
        "return clock | {node: clock.get(node, 0) + 1}",
        `global events
    events += 1
    return clock | {node: events}`,
      ],
    ],
  },
  one_buffer_for_all: {
    fails: "nothing-shared",
    why: "Merging always returns the same dict, so each merge changes earlier results.",
    edits: [
      [
        "def create()",
        `merged: Clock = {}


def create()`,
      ],
      ["merged = dict(one)", "merged.clear()\n    merged.update(one)"],
    ],
  },
  one_clock_for_all: {
    fails: "arguments-untouched",
    why: "All clocks start as the same dict, and incrementing changes it.",
    edits: [
      [
        "def create() -> Clock:\n    return {}",
        `shared: Clock = {}


def create() -> Clock:
    return shared`,
      ],
      [
        "return clock | {node: clock.get(node, 0) + 1}",
        "clock[node] = clock.get(node, 0) + 1\n    return clock",
      ],
    ],
  },
  reports_conflicts_once: {
    fails: "nothing-shared",
    why:
      "compare remembers the conflicts that it has reported, and calls them equal the next time.",
    edits: [
      [
        "def create()",
        `reported: set[str] = set()


def create()`,
      ],
      [
        '        return "concurrent"',
        `        conflict = repr((one, other))
        if conflict in reported:
            return "equal"
        reported.add(conflict)
        return "concurrent"`,
      ],
    ],
  },
} satisfies Mutants;
