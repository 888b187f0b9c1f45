import { type Exercise, SERVICE_HINTS, serviceSuite } from "@/engine/mod.ts";

export default {
  title: "TITLE",
  unit: "Services",
  order: 99,
  summary: "Count on several nodes, and never answer with an old count.",
  minutes: 30,
  needs: [],
  checkHints: SERVICE_HINTS,
} satisfies Exercise;

// After a change, run `check`. It writes api.ts and the end of README.md from this description.
export const suite = serviceSuite({
  slug: "SLUG",
  node: "Counter",
  nodes: { min: 2, max: 5 },
  faults: ["loss", "duplication", "delay", "partition", "crash"],
  promise: "one copy",
  answersWithinMs: 2000,
  commands: { add: { amount: { min: 1, max: 100 } }, read: {} },
  initial: 0,
  updates: { add: (count, { amount }) => [count + amount, "ok"] },
  reads: { read: (count) => count },
  examples: {
    "add, then read elsewhere": "n2 add 5; n3 read",
    "a request arrives twice": "n2 add 5 & duplicate n2>n1?; n3 read",
    "a read behind a partition": "partition n1 n2 | n3; n2 add 5; n3 read",
    "a node crashes": "n1 add 5; crash n1; restart n1; n1 read",
  },
});
