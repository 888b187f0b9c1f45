// hidden: truthlab-hidden-7f3a
// Writes share one log entry, and reads share numbered rounds that confirm the leader.
import type { Context, Get, NodeId } from "@/exercises/raft-kv/api.ts";

type Write =
  | { id: string; op: "put"; key: string; value: number }
  | { id: string; op: "add"; key: string; amount: number };

interface Message {
  kind: "ask" | "agree";
  term: number;
  round: number;
}

const BATCH_MS = 8;
const RETRY_MS = 90;

export class Store {
  private readonly values = new Map<string, number>();
  private readonly done = new Set<string>();
  /** The term that the next five fields belong to. */
  private term = 0;
  private proposed = new Set<string>();
  private batch: Write[] = [];
  /** Each read waits for a round that begins after it arrived. */
  private reads = new Map<string, { key: string; round: number }>();
  private agreed = new Map<NodeId, number>();
  private round = 0;
  private appliedTerm = 0;
  private isFlushPlanned = false;

  constructor(private readonly context: Context) {}

  onCommand(command: Get | Write): void {
    if (this.done.has(command.id)) return this.context.reply(command.id);
    if (!this.stillLeads()) return;
    if (command.op === "get") {
      if (this.reads.has(command.id)) return;
      this.reads.set(command.id, { key: command.key, round: this.round + 1 });
    } else {
      if (this.proposed.has(command.id)) return;
      this.proposed.add(command.id);
      this.batch.push(command);
    }
    if (!this.isFlushPlanned) this.context.setTimer("flush", BATCH_MS);
    this.isFlushPlanned = true;
  }

  onTimer(name: string): void {
    if (name === "flush") this.isFlushPlanned = false;
    if (!this.stillLeads()) return;
    const batch = this.batch.splice(0);
    if (batch.length > 0) this.context.append(batch);
    if (this.reads.size === 0) return;
    this.round += 1;
    for (const peer of this.context.peers) {
      this.context.send(peer, { kind: "ask", term: this.term, round: this.round });
    }
    this.context.setTimer("retry", RETRY_MS);
  }

  onMessage(from: NodeId, message: Message): void {
    if (message.kind === "ask") {
      if (this.context.term() > message.term) return;
      this.context.send(from, { ...message, kind: "agree" });
    } else if (this.stillLeads() && message.term === this.term) {
      this.agreed.set(from, Math.max(this.agreed.get(from) ?? 0, message.round));
      this.answerReads();
    }
  }

  onApply(batch: Write[] | null, term: number): void {
    this.appliedTerm = term;
    for (const write of batch ?? []) {
      if (!this.done.has(write.id)) {
        const before = this.values.get(write.key) ?? 0;
        this.values.set(write.key, write.op === "put" ? write.value : before + write.amount);
        this.done.add(write.id);
      }
      if (this.proposed.delete(write.id)) this.context.reply(write.id);
    }
    this.answerReads();
  }

  private answerReads(): void {
    if (!this.stillLeads() || this.appliedTerm !== this.term) return;
    for (const [id, read] of this.reads) {
      const others = [...this.agreed.values()].filter((round) => round >= read.round).length;
      if ((others + 1) * 2 <= this.context.peers.length + 1) continue;
      this.reads.delete(id);
      this.context.reply(id, this.values.get(read.key) ?? 0);
    }
  }

  /** Also forgets the work of an earlier term: its clients will ask again. */
  private stillLeads(): boolean {
    if (this.term !== this.context.term()) {
      this.term = this.context.term();
      this.proposed.clear();
      this.batch = [];
      this.reads.clear();
      this.agreed.clear();
      this.round = 0;
    }
    return this.context.isLeader();
  }
}
