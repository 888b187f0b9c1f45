import type { Exercise } from "@/engine/mod.ts";

const FALSE_ALARM = {
  when: ["label: false alarm"],
  text:
    "Print the two lists that your monitor compared, with their updates. Are those really the same updates, and do the lists really differ?",
} as const;
const MISSED =
  "Print what your monitor has stored for these updates. Is the earlier list there, whichever phone showed it, and does your comparison see the difference?";

export default {
  title: "A checker for convergence",
  unit: "Judge it",
  order: 2,
  summary: "Write a monitor that reports copies of a list that differ for no good reason.",
  minutes: 20,
  needs: [],
  checkHints: {
    "other-order": [
      FALSE_ALARM,
      "Does your monitor find the earlier list, and see that this one differs? It may be another phone's, with `event.updates` in another order.",
    ],
    "other-updates": [FALSE_ALARM, MISSED],
    "duplicate": [FALSE_ALARM, MISSED],
    "on-its-way": [FALSE_ALARM, MISSED],
    "same-number":
      "Two phones can have the same number of updates, but different ones. Compare the ids themselves.",
    "same-newest":
      "Two phones can have the same newest update, although one of them has missed an earlier one. Compare all ids.",
    "other-rules":
      "Your monitor cannot know how phones make a list from their updates. Compare only with lists that were shown for the same updates.",
    "ties": [FALSE_ALARM, MISSED],
    "duplicates": [FALSE_ALARM, MISSED],
    "earlier": [FALSE_ALARM, MISSED],
    "after-a-crash": [
      {
        when: ["crash"],
        text:
          "After a crash, a phone may show another list for the same updates, even an empty one. Does your monitor treat an empty list like any other?",
      },
    ],
  },
} satisfies Exercise;
