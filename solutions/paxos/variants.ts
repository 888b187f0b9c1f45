// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  asks_only_promisers: {
    why: 'Sends Accept only to the nodes that promised, as in "Paxos Made Simple". Acceptors\n' +
      "ignore a repeated Prepare, and accept only the very ballot that they have promised.",
    edits: [
      [
        `this.sendToAll({ type: "Accept", ballot: attempt.ballot, value: attempt.value });`,
        `const message = { type: "Accept", ballot: attempt.ballot, value: attempt.value } as const;
    for (const node of attempt.promisedBy) this.send(node, message);`,
      ],
      ["if (ballot < this.acceptor.promised)", "if (ballot <= this.acceptor.promised)"],
      ["proposal.ballot < this.acceptor.promised", "proposal.ballot !== this.acceptor.promised"],
    ],
  },
  first_ballot_skips_prepare: {
    why:
      "Ballot 1 starts with Accept. A proposer acts as its own acceptor before it sends anything.",
    edits: [
      [
        `    this.sendToAll({ type: "Prepare", ballot });`,
        `    if (ballot > 1) return this.sendToAll({ type: "Prepare", ballot });
    const value = this.attempt.value = this.waiting[0].body.value;
    this.sendToAll({ type: "Accept", ballot, value });`,
      ],
      ["[...this.context.peers, this.context.id]", "[this.context.id, ...this.context.peers]"],
    ],
  },
  polls_its_clock: {
    why: "Looks at its clock every 25 ms, even without clients, and takes its ballots from it.",
    edits: [
      ["  private waiting:", "  private retryAtMs = 0;\n  private waiting:"],
      [
        `  onTimer(): void {
    this.prepare();`,
        `  onStart(): void {
    this.context.setTimer("tick", 25);
  }

  onTimer(): void {
    this.onStart();
    if (this.waiting.length > 0 && this.context.now() >= this.retryAtMs) this.prepare();`,
      ],
      ["const round = Math.ceil(", "const round = this.context.now() + Math.ceil("],
      [
        `this.context.setTimer("retry", RETRY_MS`,
        "this.retryAtMs = this.context.now() + (RETRY_MS",
      ],
    ],
  },
} satisfies Variants;
