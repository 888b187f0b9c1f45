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
      "Each add needs an entry of its own, and `contents` adds up the quantities of an article as numbers. A remove takes away all earlier adds of the article, but no later one.",
    "keeps-adds":
      "What does a remove record: the article, or the tags of the adds that this cart had seen? An add that arrives later, with another tag, must stay.",
    "quantities-add-up":
      "Can two different adds get the same tag, for example on `n1` and `n11`? If not, look at `merge`: an add that the other cart has never seen is not a removed one.",
    "removes-what-was-seen":
      "An old state may bring back a removed add at any time. What record does the remove leave, and does every `merge` take over the other cart's records, even if it has no new adds? Check also that no later add changes or shares the removed tag.",
    "converges":
      "Merging must give the same result in any order. Does a merge drop anything that only one side has, or can one tag stand for different quantities on two replicas?",
    "refuses":
      "Check the quantity before you change anything, and throw a `RangeError`. `Number.isSafeInteger` rejects fractions, NaN and infinity, but not 0 or negative numbers.",
    "takes-it-again":
      "Look at the tag of the new add. It must differ from every tag that this replica has used, including removed ones. A remove blocks tags, never the article itself.",
    "survives-restart":
      "After a restart, a new object knows only what `merge` takes from the saved state. How does it find a tag that it has not used before the crash?",
    "names-apart":
      'Keep each article\'s name exactly as you got it, and compare names with `===`. The keys of a plain object turn 1 into `"1"` and mishandle `"__proto__"`, but those of a `Map` do not.',
    "no-exception: RangeError|ValueError":
      "If your own check refused the update, it is too strict: every whole number from 1 to `Number.MAX_SAFE_INTEGER` is a valid quantity.",
  },
} satisfies Exercise;
