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
      "`event.updates` is in order of arrival. Does your monitor compare the whole lists of two phones that got the same updates in a different order?",
    "other-updates":
      "Two lists contradict each other only if they come from exactly the same updates. Does your monitor compare both by their contents?",
    "duplicate": "The same node may show two different lists. Did a new update arrive in between?",
    "on-its-way": [
      {
        when: ["label: false alarm"],
        text:
          "Two lists contradict each other only if they come from exactly the same updates. Can different sets of updates look equal to your monitor?",
      },
      "An earlier list came from the same updates, and differs from this one. Does your monitor still find that list, and see the difference?",
    ],
    "same-number":
      "Two phones can have the same number of updates, but different ones. Compare the ids themselves.",
    "same-newest":
      "Two phones can have the same newest update, although one of them has missed an earlier one. Compare all ids.",
    "other-rules":
      "Your monitor cannot know how phones make a list from their updates. Compare only with lists that were shown for the same updates.",
    "ties":
      "These lists may differ in a single item. Compare the whole lists whenever the updates are the same.",
    "duplicates":
      "A phone can contradict itself: it shows another list, although it has no new update. Compare each list with the phone's own earlier ones, too.",
    "earlier":
      "The phone that showed the other list may have received more updates since. Remember every list with its updates, and not only the latest one of each phone.",
    "after-a-crash": [
      {
        when: ["crash"],
        text:
          "After a crash, a phone may show another list for the same updates, even an empty one. Does your monitor treat an empty list like any other?",
      },
    ],
  },
} satisfies Exercise;
