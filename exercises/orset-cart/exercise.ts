import { CRDT_HINTS } from "@/lib/check_hints/crdt_hints.ts";
import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "A shopping cart",
  unit: "CRDTs",
  order: 4,
  summary:
    "A replicated cart: adds win over concurrent removes, and removed articles stay removed.",
  minutes: 60,
  points: 20,
  needs: ["pncounter"],
  checkHints: {
    ...CRDT_HINTS,
    "holds-alone":
      "An article's quantity is the sum of its adds since its last remove. Which add does your cart count differently?",
    "keeps-adds":
      "What does a remove record: the article, or the tags of the adds that this cart had seen? An add that arrives later, with another tag, must stay.",
    "quantities-add-up": [
      {
        when: ["large number"],
        text:
          "This run has very large quantities. Do they get through `merge` and `contents` without losing digits?",
      },
      {
        when: ["similar ids"],
        text: "Can two different adds get the same tag, for example on `n1` and `n11`?",
      },
      "Every add needs a tag of its own, and counts until a remove has seen that tag. At which step does the missing add stop counting?",
    ],
    "removes-what-was-seen": [
      {
        when: ["fails on a command"],
        text:
          "After a remove, `contents` must not list the article at all. Does the remove cover every add that this cart has seen?",
      },
      "An old state can bring back a removed add at any time. What record does the remove leave, and does every `merge` keep it?",
    ],
    "converges":
      "Merging must give the same result in any order. Does a merge drop anything that only one side has, or can one tag stand for different quantities on two replicas?",
    "refuses":
      "Check the quantity before you change anything. Does your check throw a `RangeError` for 0, negative numbers and fractions?",
    "takes-it-again":
      "A remove blocks tags, never the article itself. Does the new add get a tag that this replica has never used?",
    "survives-restart": [
      {
        when: ["crash"],
        text:
          "After a restart, a new object knows only what `merge` takes from the saved state. How does it find a tag that it has not used before the crash?",
      },
    ],
    "names-apart":
      'Keep each name exactly as you got it, and compare with `===`. A plain object\'s keys turn 1 into `"1"` and mishandle `"__proto__"`, but those of a `Map` don\'t.',
    "no-exception: RangeError|ValueError":
      "If your own check refused the update, it is too strict: every whole number from 1 to `Number.MAX_SAFE_INTEGER` is a valid quantity.",
  },
} satisfies Exercise;
