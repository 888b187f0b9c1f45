// hidden: truthlab-hidden-7f3a
import type { Survivors } from "@/engine/mod.ts";

export default [
  {
    why: "A retry after one second still meets the deadline of three seconds.",
    mutants: ["top level: 1000 for 100 in RETRY_MS = 100"],
  },
  {
    why: "A shop that crashes while handling the click has not accepted the order.",
    mutants: ["Shop.onCommand: swap context.save('open', open) with the next statement"],
  },
  {
    why: "The shop asks again for an order that is paid. The bank recognizes it, and the README " +
      "allows a second confirmation.",
    mutants: [
      "Shop.onMessage: delete open = open.filter((command) => command !== p...",
      "Shop.onMessage: delete context.save('open', open)",
    ],
  },
  {
    why: "A crash clears the timer, so it does not matter whether it is set before the messages.",
    mutants: [
      "Shop.sendAll: swap for (const { body } of open) context.send(BAN... with the next statement",
    ],
  },
  {
    why: "The timer keeps running without open orders, and does nothing.",
    mutants: ["Shop.sendAll: >= in open.length > 0"],
  },
] satisfies Survivors;
