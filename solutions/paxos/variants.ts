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
  huge_ballots_for_others: {
    why:
      "Starts just below the largest ballot, and prefers the value that another node's client proposed.\n" +
      "It gives every answer twice.",
    edits: [
      ['load("ballot") ?? 0', 'load("ballot") ?? Number.MAX_SAFE_INTEGER - 100_000'],
      ["  private waiting:", "  private wish: string | undefined;\n  private waiting:"],
      [
        "    this.waiting.push(command);",
        `    this.waiting.push(command);
    for (const peer of this.context.peers) this.context.send(peer, command.body.value as never);`,
      ],
      [
        "    const { ballot } = message;",
        `    if (typeof message === "string") return void (this.wish = message);
    const { ballot } = message;`,
      ],
      ["?? this.waiting[0]", "?? this.wish ?? this.waiting[0]"],
      ["{ id } of this.waiting", "{ id } of [...this.waiting, ...this.waiting]"],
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
  retries_slowly: {
    why: "Waits 4.4 seconds before it tries again, which leaves time for just one attempt.",
    of: "variants/polls_first",
    edits: [["200 + 300 * this.context.random()", "4_400"]],
  },
} satisfies Variants;
