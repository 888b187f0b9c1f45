// hidden: truthlab-hidden-7f3a
import type { Survivors } from "@/engine/mod.ts";

export default [
  {
    why: "The monitor visits a story several times, and finds the same stories. With eight " +
      "commands, it has time to try every order.",
    mutants: ["Monitor.continueAll: delete return after found.has(key)"],
  },
] satisfies Survivors;
