// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  as_late_as_allowed: {
    why: "Collects messages for 1.85 seconds, and then delivers the newest ready post first.",
    edits: [
      ["  apply(place", "  setTimer(name: string, delayMs: number): void;\n  apply(place"],
      [
        "    this.held.push(message);",
        `    this.held.push(message);
    if (!this.isCollecting) this.context.setTimer("deliver", 1_850);
    this.isCollecting = true;
  }

  onTimer(): void {
    this.isCollecting = false;`,
      ],
      ["  private place = 0;", "  private place = 0;\n  private isCollecting = false;"],
      ["this.held.find(", "this.held.findLast("],
    ],
  },
} satisfies Variants;
