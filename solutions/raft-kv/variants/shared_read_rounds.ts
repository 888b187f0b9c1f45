// hidden: truthlab-hidden-7f3a
// Reads share numbered rounds of probes, and the leader appends each write once per term.
import type { Context, Get, NodeId } from "@/exercises/raft-kv/api.ts";

type Write =
  | { id: string; op: "put"; key: string; value: number }
  | { id: string; op: "add"; key: string; amount: number };

interface Message {
  readonly kind: "probe" | "ack";
  readonly term: number;
  readonly round: number;
}

const RETRY_MS = 60;

export class Store {
  private readonly values = new Map<string, number>();
  private readonly done = new Set<string>();
  private appliedTerm = 0;

  /** The term that the fields below belong to. */
  private term = 0;
  private readonly appended = new Set<string>();
  /** Each waiting read, with the first round that can confirm it. */
  private reads: { get: Get; round: number }[] = [];
  private readonly ackedRounds = new Map<NodeId, number>();
  private round = 0;

  constructor(private readonly context: Context) {}

  onCommand(command: Get | Write): void {
    if (this.done.has(command.id)) return this.context.reply(command.id);
    if (!this.leads()) return;
    if (command.op === "get") {
      this.reads.push({ get: command, round: this.round + 1 });
      if (this.reads.length === 1) this.startRound();
    } else if (!this.appended.has(command.id)) {
      this.appended.add(command.id);
      this.context.append(command);
    }
  }

  onApply(write: Write | null, term: number): void {
    this.appliedTerm = term;
    if (write === null) return this.answerReads();
    if (!this.done.has(write.id)) {
      this.done.add(write.id);
      const before = this.values.get(write.key) ?? 0;
      this.values.set(write.key, write.op === "put" ? write.value : before + write.amount);
    }
    if (this.context.isLeader()) this.context.reply(write.id);
  }

  onMessage(from: NodeId, { kind, term, round }: Message): void {
    if (kind === "probe") {
      if (term >= this.context.term()) this.context.send(from, { kind: "ack", term, round });
    } else if (this.leads() && term === this.term) {
      this.ackedRounds.set(from, Math.max(round, this.ackedRounds.get(from) ?? 0));
      this.answerReads();
      const isUnasked = this.reads.some((read) => read.round > this.round);
      if (isUnasked && this.isConfirmed(this.round)) this.startRound();
    }
  }

  onTimer(): void {
    if (this.leads() && this.reads.length > 0) this.startRound();
  }

  /** Returns whether this node leads, and forgets the work of earlier terms. */
  private leads(): boolean {
    if (this.term !== this.context.term()) {
      this.term = this.context.term();
      this.appended.clear();
      this.ackedRounds.clear();
      this.reads = [];
    }
    return this.context.isLeader();
  }

  private startRound(): void {
    this.round++;
    for (const peer of this.context.peers) {
      this.context.send(peer, { kind: "probe", term: this.term, round: this.round });
    }
    this.context.setTimer("retry", RETRY_MS);
    this.answerReads();
  }

  private isConfirmed(round: number): boolean {
    const acks = [...this.ackedRounds.values()].filter((acked) => acked >= round).length;
    return (acks + 1) * 2 > this.context.peers.length + 1;
  }

  private answerReads(): void {
    if (!this.leads() || this.appliedTerm !== this.term) return;
    const confirmed = this.reads.filter((read) => this.isConfirmed(read.round));
    this.reads = this.reads.filter((read) => !this.isConfirmed(read.round));
    for (const { get } of confirmed) this.context.reply(get.id, this.values.get(get.key) ?? 0);
  }
}
