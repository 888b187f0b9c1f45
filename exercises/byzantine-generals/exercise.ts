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
    "decides":
      "The traitor may say nothing at all, or never stop talking, so each round has to end at a fixed time. Does your lieutenant get to `obey` exactly once on every path? The others may still need its vote after it has decided.",
    "only-orders":
      'What does your lieutenant send or obey if it has heard nothing? The message must be the plain text `"attack"` or `"retreat"`, without an object around it.',
    "ic1":
      "Compare the votes that the two loyal lieutenants counted. Each must count for itself exactly the order that it passed on to the others, even if the commander speaks late, twice or never. Silence must mean the same to all of them.",
    "ic2":
      "The commander is loyal here, so at least two of the three votes are right: your own, and the other loyal lieutenant's. Does your lieutenant wait long enough for that one, and count each general once? One lie must not outweigh the two.",
    "late-traitor":
      "An order that arrives late reaches some lieutenants in time, and others not. From when on does yours ignore the commander?",
  },
} satisfies Exercise;
