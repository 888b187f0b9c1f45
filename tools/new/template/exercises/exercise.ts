import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "TITLE",
  unit: "Services",
  order: 99,
  summary: "Hand out blocks of ids, and never the same id twice.",
  minutes: 20,
  needs: [],
  // Learners see the hint of a check that their program fails.
  checkHints: {
    "unique-ids": "Where does the server's next block begin? If it crashed, look at what it had " +
      "saved before it sent the earlier block.",
    "one-answer": "A block can arrive twice. Does the frontend know which commands still wait?",
    "answered": "A request or its block can get lost, more than once. Does the frontend keep " +
      "asking for every command that waits?",
  },
} satisfies Exercise;
