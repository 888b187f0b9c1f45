// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  first_matching_pair_decides: {
    why: "A lieutenant obeys once two votes match, even before it has heard from the commander.",
    of: "variants/first_pair_wins",
    edits: [
      [
        `const DEFAULT_ORDER: Order = "attack";
`,
        "",
      ],
      [
        "/** One vote per lieutenant. The commander's order is this lieutenant's own vote. */",
        "/** The first vote of each lieutenant, including this one. */",
      ],
      [
        "if (from === COMMANDER) this.castOwnVote(order);",
        "if (from === COMMANDER) this.vote(order);",
      ],
      ["this.castOwnVote(DEFAULT_ORDER);", `this.vote("retreat");`],
      ["private castOwnVote(order: Order): void {", "private vote(order: Order): void {"],
      [
        "    for (const peer of this.context.peers.slice(1)) this.context.send(peer, order);",
        `    this.context.clearTimer("silence");
    for (const peer of this.context.peers) {
      if (peer !== COMMANDER) this.context.send(peer, order);
    }`,
      ],
    ],
  },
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
