import { CRDT_HINTS } from "@/lib/check_hints/crdt_hints.ts";
import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "Last writer wins",
  unit: "CRDTs",
  order: 3,
  summary: "Keep one value on many replicas, even if their clocks disagree.",
  minutes: 40,
  points: 15,
  needs: ["gcounter"],
  checkHints: {
    ...CRDT_HINTS,
    "writes-alone":
      "The clock may show the same time twice, or an earlier time. What makes sure that the next timestamp is larger than the last? The empty string is a value like any other.",
    "overwrites-what-was-seen":
      "Compare the timestamp of the new write with that of the value that came back. The new one must be strictly larger than every timestamp that its replica has seen, however far behind its clock is. With real dates, a tiny fraction is rounded away.",
    "later-wins":
      "Does every `set` and `delete` get a new timestamp from `now`, even if the value stays the same? In `merge`, compare the whole timestamps first, as numbers, and break ties only after that.",
    "converges":
      "With equal timestamps, every replica must choose the same write. Break the tie with something that belongs to the write, and that no merge changes. A delete has to travel and take part in ties like any other write.",
    "deletes":
      "A delete needs a new timestamp of its own, like any write. An older state that arrives later must lose against it, and a later write must win.",
    "values-kept":
      'Any string is a value, so no string is free to mean "deleted" or to separate the parts of your state. Store the value unchanged, in a field of its own.',
    "survives-restart":
      "After a restart, a new object knows only what `merge` takes from the saved state. Is everything that decides the next timestamp in there?",
  },
} satisfies Exercise;
