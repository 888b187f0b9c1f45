// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  starts_rounds_again: {
    why: "Gives up on a round after 100 ms, and starts it again under a new number.",
    edits: [
      [
        `  onTimer(): void {
    for (const round of this.rounds.keys()) this.ask(round);
    if (this.rounds.size > 0) this.context.setTimer("retry", RETRY_MS);
`,
        `  onTimer(name: string): void {
    const round = this.rounds.get(Number(name));
    this.rounds.delete(Number(name));
    if (round !== undefined) this.begin(round.command, round.store);
`,
      ],
      [
        `    if (this.rounds.size === 0) this.context.setTimer("retry", RETRY_MS);
    this.lastRound += 1;
`,
        `    this.lastRound += 1;
    this.context.setTimer(String(this.lastRound), RETRY_MS);
`,
      ],
    ],
  },
  asks_everyone_at_the_last_moment: {
    why:
      "Waits almost until the deadline before it repeats a round, and then asks all nodes again.",
    edits: [
      ["RETRY_MS = 100", "RETRY_MS = 2_700"],
      ["if (!answers.has(node))", "if (this.rounds.has(round))"],
    ],
  },
} satisfies Variants;
