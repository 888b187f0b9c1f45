import type { CheckHints } from "../check_hints.ts";

/** Hints for the checks that `crdtSuite` adds to every CRDT exercise. */
export const CRDT_HINTS: CheckHints = {
  "merge-idempotent":
    "Compare the state after the first merge with that after the second. What does `merge` do with something that it already has?",
  "merge-commutative":
    "Compare the states that the two orders leave. Where does `merge` prefer one side: when both have an entry, when only one has it, or in a tie?",
  "merge-associative":
    "Does `merge` skip a state or drop a part of it, depending on what it has merged before?",
  "merge-inflationary": [
    {
      when: ["label: a larger test follows"],
      text:
        "This only goes wrong once the state is large. Look for a size limit, a cleanup, or a number that runs out of digits.",
    },
    "An old state must never win over a newer one. Can an update or a merge make part of your state smaller?",
  ],
  "reading":
    "Look for an assignment or a deletion in `state()`, or in the method that returns the value.",
  "arguments-untouched":
    "Does `merge` write to its argument, or keep an object from it that a later update changes? Copy whatever you are going to change.",
  "nothing-shared":
    "Two replicas use the same object. Is it stored outside the instance, or passed on by `state()` and `merge` without a copy?",
};
