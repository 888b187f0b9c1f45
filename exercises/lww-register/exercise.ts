import type { Exercise } from "@/engine/mod.ts";
import { CRDT_HINTS } from "@/engine/replicated/mod.ts";

export default {
  title: "Last writer wins",
  unit: "CRDTs",
  order: 3,
  summary: "Keep one value on many replicas, even if their clocks disagree.",
  minutes: 40,
  needs: ["gcounter"],
  checkHints: {
    ...CRDT_HINTS,
    "writes-alone":
      "Every write must replace the one before it, even with an empty string, or with the same or an earlier time. What stops this one?",
    "overwrites-what-was-seen": [
      {
        needsRecipe: true,
        text:
          "Compare the timestamps of the two writes. If the newer one's isn't larger, look at how it was chosen; if it is, look at what `merge` compares and keeps.",
      },
      "Find the call at which the old value beats the write that replaced it. What did your code have to go on there?",
    ],
    "later-wins": [
      {
        needsRecipe: true,
        text:
          "Follow both writes' times from `now` into `merge`. Is each timestamp as close to its `now` as it can be, kept with its value, and compared first, as a number?",
      },
      "Find the merge at which the earlier write wins. What did your code compare there, and how does that differ from the `now` of each write?",
    ],
    "converges": [
      {
        needsRecipe: true,
        text:
          "Compare the two replicas' states. Has a write's time or writer changed on the way, or does `merge` choose differently between the same two writes?",
      },
      "Both replicas have seen the same writes. Follow each one's merges, and find the first point where they choose differently.",
    ],
    "deletes": [
      {
        needsRecipe: true,
        text:
          "A delete needs a new timestamp of its own, like any write. An older state that arrives later must lose against it, and a later write must win.",
      },
      "Look at the state right after the delete, and follow it through each merge. Where does the wrong write win?",
    ],
    "values-kept":
      "Follow this string into your state and back out. Where is it changed, or taken for a marker or a separator?",
    "survives-restart": [
      {
        when: ["crash"],
        text:
          "After a restart, a new object knows only what `merge` takes from the saved state. Is everything that the next write depends on in there?",
      },
    ],
  },
} satisfies Exercise;
