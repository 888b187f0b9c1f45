// hidden: truthlab-hidden-7f3a
import type { Survivors } from "@/engine/mod.ts";

export default [
  {
    why: "One retry a second still meets the deadlines.",
    mutants: ["top level: 1000 for 100 in RESEND_MS = 100"],
  },
  {
    why: "The first view sets the index to 0 before anything reads it.",
    mutants: ["Server: 1 for 0 in next = 0"],
  },
  {
    why: "Another server only queues the command, and may carry it out once it is the primary.",
    mutants: ["Server.onCommand: delete return after view?.primary !== context.id"],
  },
  {
    why: "Nothing can happen between the two statements but a crash, which empties the server.",
    mutants: [
      "Server.onMessage: swap if (index === next) { next++; if (message.typ... with the next statement",
      "Server.execute: swap values.set(command.key, after) with the next statement",
    ],
  },
  {
    why: "The timer keeps firing while there is nothing to send.",
    mutants: ["Server.advance: delete return after command === undefined"],
  },
] satisfies Survivors;
