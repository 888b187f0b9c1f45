import type { Exercise } from "@/engine/mod.ts";

export default {
  title: "TITLE",
  unit: "Services",
  order: 99,
  summary: "Hand out blocks of ids, and never the same id twice.",
  minutes: 20,
  needs: [],
  // Learners see the first hint that matches the failing run. See hints.md in Truthlab's docs.
  checkHints: {
    "unique-ids": [
      { when: ["crash"], text: "What had the server saved when it sent the earlier block?" },
      "Where does the server's next block begin?",
    ],
    "one-answer": "A block can arrive twice. Does the frontend know which commands still wait?",
    "answered": [
      { when: ["loss"], text: "Does the frontend keep asking for every command that waits?" },
    ],
  },
} satisfies Exercise;
