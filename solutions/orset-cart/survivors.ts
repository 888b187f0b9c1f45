// hidden: truthlab-hidden-7f3a
import type { Survivors } from "@/engine/mod.ts";

export default [
  {
    why: "A replica's tags are unique, whichever number they start from.",
    mutants: ["Cart.add: 0 for 1 in mine + 1", "Cart.add: 2 for 1 in mine + 1"],
  },
  {
    why: "Adds and removes are merged independently, so their order does not matter.",
    mutants: [
      "Cart.merge: swap for (const [tag, added] of state.added) added... with the next statement",
    ],
  },
] satisfies Survivors;
