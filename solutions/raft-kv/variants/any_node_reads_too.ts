// hidden: truthlab-hidden-7f3a
// Any node answers a read, once it has caught up with a leader that a majority still accepts.
import type { Context, Get, NodeId } from "@/exercises/raft-kv/api.ts";

type Write =
  | { id: string; op: "put"; key: string; value: number }
  | { id: string; op: "add"; key: string; amount: number };

interface Question {
  kind: "question";
  ids: string[];
}

interface Report {
  kind: "report";
  ids: string[];
  term: number;
  /** How many entries the sender has applied, if it leads and knows what is committed. */
  applied: number | null;
}

type Message = Question | Report;

interface Read {
  key: string;
  /** The lowest term that each node has reported since the read began. */
  terms: Map<NodeId, number>;
  leader: { term: number; applied: number } | null;
}

const RETRY_MS = 200;

export class Store {
  private readonly values = new Map<string, number>();
  private readonly done = new Set<string>();
  private readonly reads = new Map<string, Read>();
  private applied = 0;
  private appliedTerm = 0;
  private isRetryPlanned = false;

  constructor(private readonly context: Context) {}

  onCommand(command: Get | Write): void {
    if (command.op === "get") this.beginRead(command);
    else if (this.done.has(command.id)) this.context.reply(command.id);
    else this.context.append(command);
  }

  onApply(write: Write | null, term: number): void {
    this.applied += 1;
    this.appliedTerm = term;
    if (write !== null) {
      if (!this.done.has(write.id)) this.execute(write);
      if (this.context.isLeader()) this.context.reply(write.id);
    }
    this.answerReads();
  }

  onMessage(from: NodeId, message: Message): void {
    if (message.kind === "question") this.context.send(from, this.report(message.ids));
    else this.onReport(from, message);
  }

  onTimer(): void {
    this.isRetryPlanned = false;
    if (this.reads.size > 0) this.ask([...this.reads.keys()]);
  }

  private execute(write: Write): void {
    const before = this.values.get(write.key) ?? 0;
    this.values.set(write.key, write.op === "put" ? write.value : before + write.amount);
    this.done.add(write.id);
  }

  /** A read begins with its first copy, so a report about any copy counts for all. */
  private beginRead({ id, key }: Get): void {
    if (!this.reads.has(id)) this.reads.set(id, { key, terms: new Map(), leader: null });
    this.ask([id]);
  }

  private ask(ids: string[]): void {
    for (const peer of this.context.peers) this.context.send(peer, { kind: "question", ids });
    this.onReport(this.context.id, this.report(ids));
    if (!this.isRetryPlanned) this.context.setTimer("retry", RETRY_MS);
    this.isRetryPlanned = true;
  }

  private report(ids: string[]): Report {
    const term = this.context.term();
    const isReady = this.context.isLeader() && this.appliedTerm === term;
    return { kind: "report", ids, term, applied: isReady ? this.applied : null };
  }

  private onReport(from: NodeId, { ids, term, applied }: Report): void {
    for (const id of ids) {
      const read = this.reads.get(id);
      if (read === undefined) continue;
      read.terms.set(from, Math.min(term, read.terms.get(from) ?? term));
      if (applied !== null && term > (read.leader?.term ?? 0)) read.leader = { term, applied };
    }
    this.answerReads();
  }

  private answerReads(): void {
    for (const [id, { key, terms, leader }] of this.reads) {
      if (leader === null || this.applied < leader.applied) continue;
      const witnesses = [...terms.values()].filter((term) => term <= leader.term).length;
      if (witnesses * 2 <= this.context.peers.length + 1) continue;
      this.reads.delete(id);
      this.context.reply(id, this.values.get(key) ?? 0);
    }
  }
}
