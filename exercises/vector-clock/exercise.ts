import type { Exercise } from "@/engine/mod.ts";

const WRONG_MERGE = {
  when: ["label: caused by merge"],
  text:
    "`merge` must keep every name of either clock, with exactly the larger of its two counts. Which name is off here?",
} as const;
const CHECK_COUNTS =
  "Work out both clocks by hand, name by name. If yours differ, look at the call that made them; if not, step through `compare` with them.";

export default {
  title: "Vector clocks",
  unit: "Clocks",
  order: 2,
  summary: "Find out which of two events came first, or that they are concurrent.",
  minutes: 20,
  needs: [],
  checkHints: {
    "knows-before": [WRONG_MERGE, CHECK_COUNTS],
    "knows-concurrent": [WRONG_MERGE, CHECK_COUNTS],
    "knows-equal": "What does `compare` return when it finds no difference at all?",
    "answers":
      "`compare` must return one of the four words on every path, spelled exactly as in the task.",
    "own-step":
      "Look at the node's count before and after `increment`, where a missing name counts as 0. Did it grow, and does `compare` see that?",
    "irreflexive":
      "What does `compare` return when no count differs? The second clock may be a copy, so compare the counts, and not the objects.",
    "happens-before": [WRONG_MERGE, CHECK_COUNTS],
    "concurrent": [WRONG_MERGE, CHECK_COUNTS],
    "runs-on":
      "This test has up to 70,000 events. Look for a count with few bits or digits, or one that is compared as text.",
    "knows-everybody":
      "This test has up to 130 replicas, and each needs a count of its own. Look for a fixed number of slots, or code that drops entries to keep the clock small.",
    "antisymmetric":
      "Try your `compare` on the two clocks in both orders. Does it visit the names of both clocks, or only those of the first one?",
    "transitive":
      "Compare the three clocks by hand, name by name. One clock is before another only if none of its counts is larger, and a missing name counts as 0.",
    "merge-covers":
      "Compare the merged clock with both arguments, name by name. It needs every name that either one has, with the larger count.",
    "merge-adds-nothing":
      "Each count of the merged clock must be that name's count in one of the two arguments. Does a count come from another name, or from an earlier call?",
    "merge-commutative":
      "Compare the two results name by name. If a count differs, `merge` prefers one side; if none does, `compare` depends on the order of the names.",
    "merge-associative":
      "Merge the three clocks by hand in both ways, and find the name whose count differs. For each name, the result must be the largest of the three counts.",
    "merge-idempotent":
      "Merging is not an event, and events that both clocks know count once. Does `merge` add to a count anywhere?",
    "arguments-untouched":
      "A function may only read the clocks that it gets. Copy a clock first, and change only the copy.",
    "arguments-kept":
      "A function has changed a clock that an earlier event still uses. Look for any assignment to an argument, even one in `compare` that only fills in a missing 0.",
    "nothing-shared":
      "Look for a variable outside your functions, or an object that several calls return. Everything that a function needs must be in its arguments.",
  },
} satisfies Exercise;
