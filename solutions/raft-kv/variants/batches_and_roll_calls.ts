// hidden: truthlab-hidden-7f3a
// On a tick, the leader appends all writes as one entry and checks all reads in one round.
import type { Context, Get, NodeId } from "@/exercises/raft-kv/api.ts";

type Write =
  | { id: string; op: "put"; key: string; value: number }
  | { id: string; op: "add"; key: string; amount: number };

type Message =
  | { kind: "call"; round: string }
  | { kind: "here"; round: string; term: number };

const TICK_MS = 40;

interface RollCall {
  round: string;
  term: number;
  reads: Map<string, Get>;
  present: Set<NodeId>;
}

export class Store {
  private readonly values = new Map<string, number>();
  private readonly done = new Set<string>();
  private readonly writes = new Map<string, Write>();
  /** For each write that is not applied yet, the term in which this node appended it. */
  private readonly appendedIn = new Map<string, number>();
  private reads = new Map<string, Get>();
  private rollCall: RollCall | null = null;
  private rounds = 0;
  private appliedTerm = -1;
  private isTicking = false;

  constructor(private readonly context: Context) {}

  onCommand(command: Get | Write): void {
    if (!this.context.isLeader()) return;
    if (command.op === "get") this.reads.set(command.id, command);
    else if (this.done.has(command.id)) return this.context.reply(command.id);
    else this.writes.set(command.id, command);
    this.scheduleTick();
  }

  onApply(batch: Write[] | null, term: number): void {
    this.appliedTerm = term;
    for (const write of batch ?? []) {
      if (!this.done.has(write.id)) {
        const before = this.values.get(write.key) ?? 0;
        this.values.set(write.key, write.op === "put" ? write.value : before + write.amount);
        this.done.add(write.id);
      }
      this.appendedIn.delete(write.id);
      if (this.writes.delete(write.id) && this.context.isLeader()) this.context.reply(write.id);
    }
  }

  onTimer(): void {
    this.isTicking = false;
    if (this.context.isLeader()) {
      this.appendWrites();
      this.callRoll();
    }
    if (this.writes.size > 0 || this.reads.size > 0 || this.rollCall !== null) this.scheduleTick();
  }

  onMessage(from: NodeId, message: Message): void {
    if (message.kind === "call") {
      this.context.send(from, { kind: "here", round: message.round, term: this.context.term() });
      return;
    }
    const call = this.rollCall;
    if (call === null || message.round !== call.round || message.term > call.term) return;
    if (this.context.term() !== call.term) return;
    call.present.add(from);
    if (call.present.size * 2 <= this.context.peers.length + 1) return;
    this.rollCall = null;
    for (const { id, key } of call.reads.values()) {
      this.context.reply(id, this.values.get(key) ?? 0);
    }
  }

  private appendWrites(): void {
    const term = this.context.term();
    const batch = [...this.writes.values()].filter(({ id }) => this.appendedIn.get(id) !== term);
    for (const { id } of batch) this.appendedIn.set(id, term);
    if (batch.length > 0) this.context.append(batch);
  }

  private callRoll(): void {
    const term = this.context.term();
    if (this.appliedTerm !== term) return;
    if (this.rollCall !== null && this.rollCall.term !== term) {
      for (const [id, read] of this.rollCall.reads) this.reads.set(id, read);
      this.rollCall = null;
    }
    if (this.rollCall === null) {
      if (this.reads.size === 0) return;
      const round = `${term}.${++this.rounds}`;
      this.rollCall = { round, term, reads: this.reads, present: new Set([this.context.id]) };
      this.reads = new Map();
    }
    const { round, present } = this.rollCall;
    for (const peer of this.context.peers) {
      if (!present.has(peer)) this.context.send(peer, { kind: "call", round });
    }
  }

  private scheduleTick(): void {
    if (!this.isTicking) this.context.setTimer("tick", TICK_MS);
    this.isTicking = true;
  }
}
