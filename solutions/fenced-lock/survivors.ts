// hidden: truthlab-hidden-7f3a
import type { Survivors } from "@/engine/mod.ts";

export default [
  {
    why: "Tokens may start at any positive number and skip numbers, as long as they grow.",
    mutants: [
      "LockService: 1 for 0 in token: 0",
      "LockService.onMessage: 2 for 1 in lease.token + 1",
    ],
  },
  {
    why: "A crash clears the timer, so it does not matter whether it is set before the message.",
    mutants: [
      "LockService.onMessage: swap context.setTimer('lease', LEASE_MS) with the next statement",
    ],
  },
  {
    why: "The first token is 1, and the storage refuses only smaller ones.",
    mutants: ["Storage: 1 for 0 in token: 0"],
  },
] satisfies Survivors;
