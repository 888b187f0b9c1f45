// hidden: truthlab-hidden-7f3a
// Any node answers a read, once a majority backs a leader and the node has caught up with it.
import type { Context, Get, NodeId } from "@/exercises/raft-kv/api.ts";

type Write =
  | { id: string; op: "put"; key: string; value: number }
  | { id: string; op: "add"; key: string; amount: number };

interface Status {
  readonly term: number;
  /** Number of applied entries. Null unless the node leads and has applied its first entry. */
  readonly leaderApplied: number | null;
}

type Message =
  | { kind: "ask"; ticket: string }
  | { kind: "status"; ticket: string; status: Status };

interface Read {
  readonly get: Get;
  /** What the other nodes have reported since the read arrived. */
  readonly statuses: Map<NodeId, Status>;
}

const RETRY_MS = 100;

export class Store {
  private readonly values = new Map<string, number>();
  private readonly done = new Set<string>();
  private readonly waitingWrites = new Set<string>();
  private readonly reads = new Map<string, Read>();
  private applied = 0;
  private appliedTerm = 0;
  private tickets = 0;

  constructor(private readonly context: Context) {}

  onCommand(command: Get | Write): void {
    if (command.op === "get") return this.beginRead(command);
    if (this.done.has(command.id)) return this.context.reply(command.id);
    this.waitingWrites.add(command.id);
    if (this.context.isLeader()) this.context.append(command);
  }

  onApply(write: Write | null, term: number): void {
    this.applied++;
    this.appliedTerm = term;
    if (write !== null && !this.done.has(write.id)) {
      this.done.add(write.id);
      const before = this.values.get(write.key) ?? 0;
      this.values.set(write.key, write.op === "put" ? write.value : before + write.amount);
      if (this.waitingWrites.delete(write.id)) this.context.reply(write.id);
    }
    this.answerReads();
  }

  onMessage(from: NodeId, message: Message): void {
    const { ticket } = message;
    if (message.kind === "ask") {
      this.context.send(from, { kind: "status", ticket, status: this.status() });
    } else {
      this.reads.get(ticket)?.statuses.set(from, message.status);
      this.answerReads();
    }
  }

  onTimer(): void {
    for (const ticket of this.reads.keys()) this.ask(ticket);
    if (this.reads.size > 0) this.context.setTimer("retry", RETRY_MS);
  }

  private beginRead(get: Get): void {
    const ticket = `${++this.tickets}/${get.id}/${this.context.random()}`;
    if (this.reads.size === 0) this.context.setTimer("retry", RETRY_MS);
    this.reads.set(ticket, { get, statuses: new Map() });
    this.ask(ticket);
    this.answerReads();
  }

  private ask(ticket: string): void {
    for (const peer of this.context.peers) this.context.send(peer, { kind: "ask", ticket });
  }

  private status(): Status {
    const term = this.context.term();
    const isReady = this.context.isLeader() && this.appliedTerm === term;
    return { term, leaderApplied: isReady ? this.applied : null };
  }

  private answerReads(): void {
    for (const [ticket, read] of this.reads) {
      if (!this.isSafe([this.status(), ...read.statuses.values()])) continue;
      this.reads.delete(ticket);
      this.context.reply(read.get.id, this.values.get(read.get.key) ?? 0);
    }
  }

  /** Returns whether this node has caught up with a leader that no majority had replaced. */
  private isSafe(statuses: readonly Status[]): boolean {
    return statuses.some(({ term, leaderApplied }) => {
      if (leaderApplied === null || leaderApplied > this.applied) return false;
      const backers = statuses.filter((status) => status.term <= term).length;
      return backers * 2 > this.context.peers.length + 1;
    });
  }
}
