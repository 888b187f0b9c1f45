import type { Exercise } from "@/engine/mod.ts";
import { CRDT_HINTS } from "@/engine/replicated/mod.ts";

export default {
  title: "A shopping cart",
  unit: "CRDTs",
  order: 4,
  summary:
    "A replicated cart: adds win over concurrent removes, and removed articles stay removed.",
  minutes: 60,
  needs: ["gcounter"],
  checkHints: {
    ...CRDT_HINTS,
    "holds-alone": [
      {
        needsRecipe: true,
        text:
          "Check the state after each call: an add needs a new tag, and a remove covers just its article's tags so far. If that's right, look at `contents`.",
      },
      "Check the state after each call, and find the first one that isn't what you expect. If they're all right, look at `contents`.",
    ],
    "keeps-adds":
      "Find the call at which this add stops counting. Only a remove that has seen the add may do that: what did it here?",
    "quantities-add-up": [
      {
        when: ["large number"],
        text:
          "This run has very large quantities. Do they get through `merge` and `contents` without losing digits?",
      },
      {
        needsRecipe: true,
        text:
          "Find each add in this replica's state. Is it there exactly once, with its quantity and a tag that no other add has, and does `contents` count it?",
      },
      "Find the first call after which the quantity is wrong. What could your code tell from the data that it had there?",
    ],
    "removes-what-was-seen": [
      {
        when: ["fails on a command"],
        text:
          "Look at the state after the remove. Does it cover every add that this cart had seen, and does `contents` leave out an article with none left?",
      },
      {
        fromStage: 2,
        needsRecipe: true,
        text:
          "Follow the remove to this replica. What record of the add does it leave, and at which call is that record dropped or ignored?",
      },
      "Find the first call after which this replica shows too much. What could your code tell from the data that it had there?",
    ],
    "converges": [
      {
        fromStage: 2,
        needsRecipe: true,
        text:
          "Merging must give the same result in any order. Does a merge drop anything that only one side has, or can one tag stand for different quantities on two replicas?",
      },
      "Both replicas have seen the same updates. Compare their states, and follow the difference back to the call that caused it.",
    ],
    "refuses":
      "Check the quantity before you change anything. Does your check throw a `RangeError` for 0, negative numbers and fractions?",
    "takes-it-again": [{
      fromStage: 2,
      needsRecipe: true,
      text:
        "A remove blocks tags, never the article itself. Does the new add get a tag that this replica has never used?",
    }, "Follow the add that comes after the remove. At which call does it stop counting, and why?"],
    "survives-restart": [
      {
        when: ["crash"],
        fromStage: 3,
        needsRecipe: true,
        text:
          "After a restart, a new object knows only what `merge` takes from the saved state. How does it find a tag that it has not used before the crash?",
      },
      {
        when: ["crash"],
        text:
          "Compare the cart before the crash with the one after the restart. Then follow the next add through your code.",
      },
    ],
    "names-apart":
      'Keep each name exactly as you got it, and compare with `===`. A plain object\'s keys turn 1 into `"1"` and mishandle `"__proto__"`, but those of a `Map` don\'t.',
    "no-exception: RangeError|ValueError":
      "If your own check refused the update, it is too strict: every whole number from 1 to `Number.MAX_SAFE_INTEGER` is a valid quantity.",
  },
} satisfies Exercise;
