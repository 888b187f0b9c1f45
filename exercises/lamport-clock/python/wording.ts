import type { Wording } from "@/engine/mod.ts";

export default {
  task: [
    ["new LamportClock", "LamportClock"],
    ["Array.prototype.sort", "functools.cmp_to_key"],
  ],
  hints: [["this.time = Math.max(this.time,", "self.time = max(self.time,"]],
} satisfies Wording;
