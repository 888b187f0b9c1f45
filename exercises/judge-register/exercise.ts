import type { Exercise } from "@/engine/mod.ts";

const FALSE_ALARM = {
  when: ["label: false alarm"],
  text:
    'A single copy that starts with `"nobody"` could have given these answers. Which event makes your monitor rule that out?',
} as const;
const MISSED =
  "Print what your monitor knows at the answer that it should have reported. Why does it accept that value?";

export default {
  title: "A checker for linearizability",
  unit: "Judge it",
  order: 5,
  summary: "Write a monitor that finds out whether a replicated register is linearizable.",
  minutes: 60,
  needs: [],
  checkHints: {
    "made-up-value": [
      FALSE_ALARM,
      {
        needsRecipe: true,
        text:
          "A read can only come next in an order if it returned the value that the register has at that point. Does your search fail when no remaining command can come next?",
      },
      MISSED,
    ],
    "old-value": [
      FALSE_ALARM,
      {
        fromStage: 3,
        needsRecipe: true,
        text:
          "A write that is answered before a read is called comes first in every order. Which values does your monitor still allow for this read?",
      },
      MISSED,
    ],
    "in-a-row": [FALSE_ALARM],
    "overlap": [FALSE_ALARM, { fromStage: 3, text: MISSED }],
    "no-answer": [
      {
        when: ["run: a read without an answer"],
        text: "The open read has no value yet. Does your monitor try to explain it anyway?",
      },
      {
        when: ["run: two open writes of one name"],
        text: "Two writes of the same name are still two writes. Does your monitor keep both?",
      },
      "Find the writes that have no answer yet. What does your monitor assume about them?",
    ],
    "correct": [FALSE_ALARM, MISSED],
    "own-copies": [FALSE_ALARM, MISSED],
    "back-again": [FALSE_ALARM, {
      fromStage: 3,
      needsRecipe: true,
      text:
        "Once a read has returned the new value, the write has taken effect, even without an answer. Does your monitor hold later reads to that?",
    }, MISSED],
    "two-writes":
      "Each write takes effect at most once, and all reads must agree on the order. Which two reads disagree here?",
    "carried-out-again":
      "A write has taken effect by the time it is answered, and cannot do so again. Does your monitor still treat it as open after its answer?",
    "lost-write":
      "A write that was answered has taken effect. Why does your monitor accept a read that misses it?",
  },
} satisfies Exercise;
