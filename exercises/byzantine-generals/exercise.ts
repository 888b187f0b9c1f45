import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "Byzantine generals",
  unit: "Services",
  order: 5,
  summary: "Reach agreement among four generals, although one of them may be a traitor.",
  minutes: 40,
  points: 15,
  needs: [],
  checkHints: {
    "decides": [
      {
        unless: ["stall"],
        text:
          "Your lieutenant may call `obey` only once. Can a timer or a late message get there a second time?",
      },
      "The traitor may say nothing, or never stop talking. Does each round end at a fixed time, with a vote or with `obey`, whatever has arrived?",
    ],
    "only-orders":
      'A lieutenant sends and obeys only the plain text `"attack"` or `"retreat"`, even if it has heard nothing.',
    "ic1": [
      {
        when: ["stall"],
        text:
          "A lieutenant has to decide, whatever it has heard. Which timer gets yours to `obey`?",
      },
      "Both loyal lieutenants must count the same three votes, even if the commander speaks late, twice or never. Which vote differs here?",
    ],
    "ic2": [
      {
        unless: ["fails on a timer"],
        text:
          "This lieutenant decided before a timer ended the round. Could the traitor's word alone have made it do that?",
      },
      "Two of the three votes are right: your own, and the other loyal lieutenant's. Does your lieutenant wait for both, and count each general once?",
    ],
    "late-traitor":
      "An order that arrives late reaches some lieutenants in time, and others not. From when on does yours ignore the commander?",
  },
} satisfies Exercise;
