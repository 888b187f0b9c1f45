import type { Exercise } from "@/engine/mod.ts";

const COMPARE_VOTES =
  "Write down what each loyal lieutenant sent, and which votes it counted. Both must decide from the same three votes: where do they differ?";

export default {
  title: "Byzantine generals",
  unit: "Services",
  order: 5,
  summary: "Reach agreement among four generals, although one of them may be a traitor.",
  minutes: 40,
  needs: [],
  checkHints: {
    "decides": [
      {
        unless: ["stall"],
        text:
          "Find both calls of `obey` in this run. What lets your lieutenant get to the second one?",
      },
      "The traitor may say nothing, or never stop talking. Does each round end at a fixed time, with a vote or with `obey`, whatever has arrived?",
    ],
    "only-orders":
      "Find where this value comes from. Is it a plain string, even if the lieutenant has heard nothing?",
    "ic1": [
      {
        when: ["stall"],
        text:
          "A lieutenant has to decide, whatever it has heard. Which timer gets yours to `obey`?",
      },
      COMPARE_VOTES,
    ],
    "ic2": [
      {
        unless: ["fails on a timer"],
        text:
          "This lieutenant didn't decide on a timer. Which votes had it seen by then, and could they all be the traitor's?",
      },
      "Two of the three votes should be right: this lieutenant's own, and the other loyal one's. Which votes did it really count, and how often?",
    ],
    "late-traitor": COMPARE_VOTES,
  },
} satisfies Exercise;
