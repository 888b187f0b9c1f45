// hidden: truthlab-hidden-7f3a
import type { Survivors } from "@/engine/mod.ts";

export default [
  {
    why: "All nodes count in the same way, so the first count and the step do not matter.",
    mutants: [
      "CausalBroadcast.constructor: 1 for 0 in counts[node] = 0",
      "CausalBroadcast.deliver: 2 for 1 in counts[from] += 1",
    ],
  },
  {
    why: "Nodes do not crash, and the message is complete before the author delivers the post.",
    mutants: [
      "CausalBroadcast.onCommand: swap for (const peer of peers) context.send(peer, ... with the next statement",
    ],
  },
  {
    why: "Delivered posts and their copies stay in the list, but are never ready again.",
    mutants: ["CausalBroadcast.next: delete held = held.filter(({ from, past }) => past[f..."],
  },
] satisfies Survivors;
