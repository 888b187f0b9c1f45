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
      "Every write must replace the one before it, even with an empty string, or with the same or an earlier time. What stops this one?",
    "overwrites-what-was-seen":
      "The new write needs a strictly larger timestamp than the value that came back, whatever the clock shows. If it has one, why did it lose in `merge`?",
    "later-wins":
      "Follow the later write's time from `now` into `merge`. Does it arrive whole, and is it compared first, as a number?",
    "converges":
      "All replicas must choose the same write, even in a tie or if one is a delete. Does `merge` decide only by what the two writes were created with?",
    "deletes":
      "A delete needs a new timestamp of its own, like any write. An older state that arrives later must lose against it, and a later write must win.",
    "values-kept":
      'Any string is a value, so no string is free to mean "deleted" or to separate the parts of your state. Store the value unchanged, in a field of its own.',
    "survives-restart": [
      {
        when: ["crash"],
        text:
          "After a restart, a new object knows only what `merge` takes from the saved state. Is everything that decides the next timestamp in there?",
      },
    ],
  },
} satisfies Exercise;
