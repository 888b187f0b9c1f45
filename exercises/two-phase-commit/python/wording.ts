import type { Wording } from "@/engine/mod.ts";

export default {
  task: [
    ["(from, ", "(sender, "],
  ],
} satisfies Wording;
