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
  waits_for_all_votes: {
    why: "The coordinator aborts only once all have voted, and a participant forgets its no.",
    edits: [
      [
        `state === "yes" ? including(transaction.yes, from) : transaction.yes`,
        "including(transaction.yes, from)",
      ],
      [
        `const outcome = state === "no" ? "abort" : isAgreed ? "commit" : undefined;`,
        `const hasNo = transaction.hasNo || state === "no";
      const outcome = !isAgreed ? undefined : hasNo ? "abort" : "commit";`,
      ],
      ["yes, outcome }", "yes, hasNo, outcome }"],
      ["interface Transaction {", "interface Transaction {\n  readonly hasNo?: boolean;"],
      [
        "outcome ?? this.states[id] ?? (",
        `outcome ?? (this.states[id] === "no" ? undefined : this.states[id]) ??\n      (`,
      ],
    ],
  },
  repeats_everything_slowly: {
    why: "Repeats every question and outcome to everyone forever, just in time for the deadline.",
    edits: [["RETRY_MS = 100", "RETRY_MS = 2_700"], ["if (answered.includes(peer)) continue;", ""]],
  },
} satisfies Variants;
