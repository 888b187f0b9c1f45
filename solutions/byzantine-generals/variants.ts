// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  notes_its_decision: {
    why: "Writes a note with the label that the trace uses for calls of `obey`.",
    edits: [
      [
        "  setTimer(name: string, delayMs: number): void;",
        `  setTimer(name: string, delayMs: number): void;
  note(label: string, data: unknown): void;`,
      ],
      [
        "    this.obey(",
        `    this.context.note("obeys", attacks);
    this.obey(`,
      ],
    ],
  },
} satisfies Variants;
