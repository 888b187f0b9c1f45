import type { Wording } from "@/engine/mod.ts";

export default {
  task: [
    ["an object, a Map, an array", "a dict, a tuple, a dataclass"],
  ],
  hints: [
    ["clock[name] ?? 0", "clock.get(name, 0)"],
    ["`undefined`, which is neither larger nor smaller than any number", "a `KeyError`"],
  ],
  checkHints: {
    "arguments-kept":
      "Look for anything that writes to an argument, such as `|=` or `setdefault`. Even reading a missing name from a `defaultdict` adds it.",
  },
} satisfies Wording;
