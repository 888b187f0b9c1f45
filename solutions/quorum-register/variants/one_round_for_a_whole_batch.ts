// hidden: truthlab-hidden-7f3a
// A node runs one round at a time for all waiting commands, and stores only the last write.
import type { Command, Context, Value } from "@/exercises/quorum-register/api.ts";

interface Copy {
  readonly counter: number;
  readonly writer: string;
  readonly value: Value;
}

const EMPTY: Copy = { counter: 0, writer: "", value: null };
const RETRY_MS = 150;

function isNewer(a: Copy, b: Copy): boolean {
  return a.counter === b.counter ? a.writer > b.writer : a.counter > b.counter;
}

type Message =
  | { readonly type: "ask"; readonly step: number; readonly proposal: Copy | undefined }
  | { readonly type: "answer"; readonly step: number; readonly copy: Copy };

interface Round {
  readonly commands: Command[];
  readonly answers: Map<string, Copy>;
  /** The copy to store in the second phase. It is undefined during the first. */
  proposal?: Copy;
}

export class QuorumRegister {
  private copy = EMPTY;
  private step = 0;
  private round: Round | undefined;
  private readonly waiting: Command[] = [];

  constructor(private readonly context: Context) {}

  onCommand(command: Command): void {
    this.waiting.push(command);
    if (this.round === undefined) this.beginRound();
  }

  onMessage(from: string, message: Message): void {
    if (message.type === "ask") {
      const { step, proposal } = message;
      if (proposal !== undefined && isNewer(proposal, this.copy)) this.copy = proposal;
      this.context.send(from, { type: "answer", step, copy: this.copy });
      return;
    }
    const { round } = this;
    if (round === undefined || message.step !== this.step) return;
    round.answers.set(from, message.copy);
    if (2 * round.answers.size <= this.context.peers.length + 1) return;
    if (round.proposal === undefined) this.propose(round);
    else this.finish(round, round.proposal.value);
  }

  onTimer(): void {
    this.askMissingNodes();
  }

  private beginRound(): void {
    this.round = { commands: this.waiting.splice(0), answers: new Map() };
    this.step += 1;
    this.askMissingNodes();
  }

  private propose(round: Round): void {
    const copies = [...round.answers.values()];
    const newest = copies.reduce((best, copy) => (isNewer(copy, best) ? copy : best));
    const isUnanimous = copies.every((copy) => !isNewer(newest, copy));
    const value = round.commands.flatMap(({ body }) => ("value" in body ? [body.value] : [])).pop();
    if (value === undefined && isUnanimous) {
      this.finish(round, newest.value);
      return;
    }
    const writer = this.context.id;
    round.proposal = value === undefined ? newest : { counter: newest.counter + 1, writer, value };
    round.answers.clear();
    this.step += 1;
    this.askMissingNodes();
  }

  /** The commands of a round all overlap, so its reads can count as coming after its writes. */
  private finish(round: Round, value: Value): void {
    for (const { id } of round.commands) this.context.reply(id, value);
    this.round = undefined;
    if (this.waiting.length > 0) this.beginRound();
  }

  private askMissingNodes(): void {
    if (this.round === undefined) return;
    const { answers, proposal } = this.round;
    for (const node of [this.context.id, ...this.context.peers]) {
      if (!answers.has(node)) this.context.send(node, { type: "ask", step: this.step, proposal });
    }
    this.context.setTimer("retry", RETRY_MS);
  }
}
