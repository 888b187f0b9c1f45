// hidden: truthlab-hidden-7f3a
import type { Survivors } from "@/engine/mod.ts";

export default [
  {
    why: "A replica may skip numbers: its count still grows with each of its events.",
    mutants: [
      "increment: 1 for 0 in clock[node] ?? 0",
      "increment: 2 for 1 in (clock[node] ?? 0) + 1",
    ],
  },
  {
    why: "Every count in a clock is at least 1, so the maximum is the same.",
    mutants: ["merge: 1 for 0 in merged[node] ?? 0"],
  },
] satisfies Survivors;
