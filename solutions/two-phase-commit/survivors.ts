// hidden: truthlab-hidden-7f3a
import type { Survivors } from "@/engine/mod.ts";

export default [
  {
    why: "A retry after one second still meets the deadline of three seconds.",
    mutants: ["top level: 1000 for 100 in RETRY_MS = 100"],
  },
  {
    why: "The outcome is saved before both effects, and a node carries it out when it restarts.",
    mutants: [
      "Coordinator.onStart: swap for (const [id, { outcome }] of transactions)... with the next statement",
      "Coordinator.onMessage: swap context.reply(id, outcome) with the next statement",
      "Participant.onMessage: swap if (outcome !== undefined) context.reply(id, ... with the next statement",
    ],
  },
  {
    why: "The participant carries out an outcome before it saves it. After a crash in between, " +
      "the coordinator has no answer, and sends the same outcome again.",
    mutants: ["Participant.onMessage: swap context.save('states', states) with the next statement"],
  },
  {
    why: "The coordinator repeats its messages forever, which the README does not forbid.",
    mutants: [
      "Coordinator.onMessage: delete update(id, { ...transaction, done: including(...",
      "Coordinator.sendAll: delete continue after answered.includes(peer)",
    ],
  },
  {
    why: "The timer of the last question is still set, and sends the outcome a little later.",
    mutants: ["Coordinator.onMessage: delete sendAll()"],
  },
  {
    why: "A crash clears the timer, so it does not matter whether it is set before the message.",
    mutants: [
      "Coordinator.sendAll: swap context.send(peer, { id, outcome }) with the next statement",
    ],
  },
] satisfies Survivors;
