import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "Copies that agree",
  unit: "Judge it",
  order: 2,
  summary: "Write a monitor that reports copies of a list that differ for no good reason.",
  minutes: 20,
  points: 5,
  needs: [],
  checkHints: {
    "other-order":
      "`event.updates` is in order of arrival, so two phones may have the same updates in a different order. Does your monitor recognize them as the same, and then compare the two lists item by item?",
    "other-updates":
      "A node cannot know of an update that has not reached it. Compare a list only with lists of nodes that had exactly the same updates. And are two arrays with the same items equal for `===`?",
    "duplicate": "The same node may show two different lists. Did a new update arrive in between?",
    "on-its-way":
      "Two lists contradict each other only if they come from exactly the same set of updates. Log how your monitor represents both: can different sets or lists look equal, or equal ones different? Empty lists and repeated items count, and no earlier list may be forgotten.",
    "same-number":
      "Two phones can have the same number of updates, but different ones. Compare the ids themselves.",
    "same-newest":
      "Two phones can have the same newest update, although one of them has missed an earlier one. Compare all ids.",
    "other-rules":
      "Your monitor cannot know how the phones make a list from their updates. Do not compute the list that you expect: compare only with lists that were shown for the same updates.",
    "ties":
      "These phones disagree only now and then, and their lists may differ in a single item. Compare the whole lists whenever the updates are the same, in whatever order they arrived.",
    "duplicates":
      "A phone can contradict itself: it shows another list, although it has no new update. Compare each list with the phone's own earlier ones, too.",
    "earlier":
      "The phone that showed the other list may have received more updates since. Remember every list with its updates, and not only the latest one of each phone.",
    "after-a-crash":
      "After a crash, a phone may show another list for the same updates, even an empty one. Does your monitor treat an empty list like any other?",
  },
} satisfies Exercise;
