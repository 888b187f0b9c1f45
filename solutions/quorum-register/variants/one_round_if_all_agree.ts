// hidden: truthlab-hidden-7f3a
// A read whose majority agrees on the version needs no second round: a majority has it already.
import type { Command, Context, NodeId, Value } from "@/exercises/quorum-register/api.ts";

interface Copy {
  readonly number: number;
  readonly node: NodeId;
  readonly value: Value;
}

type Message =
  | { readonly kind: "ask"; readonly round: number; readonly store: Copy | undefined }
  | { readonly kind: "answer"; readonly round: number; readonly copy: Copy };

interface Round {
  readonly command: Command;
  readonly store: Copy | undefined;
  readonly answers: Map<NodeId, Copy>;
}

export class QuorumRegister {
  private copy: Copy = { number: 0, node: "", value: null };
  private readonly rounds = new Map<number, Round>();
  private lastRound = 0;
  private lastNumber = 0;

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.context.setTimer("retry", 150);
  }

  onCommand(command: Command): void {
    this.begin(command, undefined);
  }

  onMessage(from: NodeId, message: Message): void {
    if (message.kind === "ask") {
      const { round, store } = message;
      if (store !== undefined && compare(store, this.copy) > 0) this.copy = store;
      this.context.send(from, { kind: "answer", round, copy: this.copy });
      return;
    }
    const round = this.rounds.get(message.round);
    round?.answers.set(from, message.copy);
    if (round !== undefined && 2 * round.answers.size > this.context.peers.length + 1) {
      this.rounds.delete(message.round);
      this.finish(round);
    }
  }

  onTimer(): void {
    for (const round of this.rounds.keys()) this.ask(round);
    this.context.setTimer("retry", 150);
  }

  private finish({ command, store, answers }: Round): void {
    if (store !== undefined) return this.context.reply(command.id, store.value);
    const sorted = [...answers.values()].sort(compare);
    const newest = sorted[sorted.length - 1];
    const { body } = command;
    if (body.op === "write") {
      this.lastNumber = Math.max(this.lastNumber, newest.number) + 1;
      this.begin(command, { number: this.lastNumber, node: this.context.id, value: body.value });
    } else if (compare(sorted[0], newest) === 0) this.context.reply(command.id, newest.value);
    else this.begin(command, newest);
  }

  private begin(command: Command, store: Copy | undefined): void {
    const round = ++this.lastRound;
    this.rounds.set(round, { command, store, answers: new Map() });
    this.ask(round);
  }

  private ask(round: number): void {
    const { store, answers } = this.rounds.get(round)!;
    for (const node of [this.context.id, ...this.context.peers]) {
      if (!answers.has(node)) this.context.send(node, { kind: "ask", round, store });
    }
  }
}

function compare(one: Copy, other: Copy): number {
  if (one.number !== other.number) return one.number - other.number;
  return one.node < other.node ? -1 : one.node > other.node ? 1 : 0;
}
