// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  notes_its_vote: {
    why: "Writes a note with the label that the trace uses for calls of `canCommit`.",
    edits: [
      [
        "  setTimer(name: string, delayMs: number): void;",
        `  setTimer(name: string, delayMs: number): void;
  note(label: string, data: unknown): void;`,
      ],
      [
        `    this.context.save("states", this.states);`,
        `    this.context.note("can commit", { id, state: this.states[id] });
    this.context.save("states", this.states);`,
      ],
    ],
  },
} satisfies Variants;
