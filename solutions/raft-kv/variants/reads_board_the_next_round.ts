// hidden: truthlab-hidden-7f3a
// Reads share one round of confirmations at a time, and late ones wait for the next round.
import type { Context, Get, NodeId } from "@/exercises/raft-kv/api.ts";

type Write =
  | { id: string; op: "put"; key: string; value: number }
  | { id: string; op: "add"; key: string; amount: number };

interface Message {
  kind: "check" | "confirm";
  term: number;
  round: number;
}

/** Everything that is valid for only one term as the leader. */
interface Tenure {
  readonly term: number;
  readonly appended: Set<string>;
  round: number;
  confirmers: Set<NodeId>;
  /** Reads that arrived before the current round began, by id. */
  boarded: Map<string, Get>;
  queued: Map<string, Get>;
}

const RETRY_MS = 90;

export class Store {
  private readonly values = new Map<string, number>();
  private readonly done = new Set<string>();
  private appliedTerm = 0;
  private tenure: Tenure | null = null;

  constructor(private readonly context: Context) {}

  onCommand(command: Get | Write): void {
    const tenure = this.currentTenure();
    if (tenure === null) return;
    if (command.op === "get") {
      tenure.queued.set(command.id, command);
      this.advance(tenure);
    } else if (this.done.has(command.id)) {
      this.context.reply(command.id);
    } else if (!tenure.appended.has(command.id)) {
      tenure.appended.add(command.id);
      this.context.append(command);
    }
  }

  onApply(write: Write | null, term: number): void {
    this.appliedTerm = term;
    if (write !== null && !this.done.has(write.id)) {
      this.done.add(write.id);
      const before = this.values.get(write.key) ?? 0;
      this.values.set(write.key, write.op === "put" ? write.value : before + write.amount);
    }
    const tenure = this.currentTenure();
    if (tenure === null) return;
    if (write === null) this.advance(tenure);
    else if (tenure.appended.delete(write.id)) this.context.reply(write.id);
  }

  onMessage(from: NodeId, { kind, term, round }: Message): void {
    if (kind === "check") {
      if (this.context.term() <= term) this.context.send(from, { kind: "confirm", term, round });
      return;
    }
    const tenure = this.currentTenure();
    if (tenure === null || tenure.term !== term || tenure.round !== round) return;
    tenure.confirmers.add(from);
    this.advance(tenure);
  }

  onTimer(): void {
    const tenure = this.currentTenure();
    if (tenure !== null && tenure.boarded.size > 0) this.sendChecks(tenure);
  }

  /** Answers the current round's reads if that is safe, and then starts the next round. */
  private advance(tenure: Tenure): void {
    const isConfirmed = tenure.confirmers.size * 2 > this.context.peers.length + 1;
    if (isConfirmed && this.appliedTerm === tenure.term) {
      for (const { id, key } of tenure.boarded.values()) {
        this.context.reply(id, this.values.get(key) ?? 0);
      }
      tenure.boarded.clear();
    }
    if (tenure.boarded.size > 0 || tenure.queued.size === 0) return;
    tenure.boarded = tenure.queued;
    tenure.queued = new Map();
    tenure.round++;
    tenure.confirmers = new Set([this.context.id]);
    this.sendChecks(tenure);
  }

  private sendChecks({ term, round, confirmers }: Tenure): void {
    this.context.setTimer("retry", RETRY_MS);
    for (const peer of this.context.peers) {
      if (!confirmers.has(peer)) this.context.send(peer, { kind: "check", term, round });
    }
  }

  private currentTenure(): Tenure | null {
    if (!this.context.isLeader()) return null;
    const term = this.context.term();
    if (this.tenure?.term !== term) {
      this.tenure = {
        term,
        appended: new Set(),
        round: 0,
        confirmers: new Set(),
        boarded: new Map(),
        queued: new Map(),
      };
    }
    return this.tenure;
  }
}
