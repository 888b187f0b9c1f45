// hidden: truthlab-hidden-7f3a
// Any node answers reads from a history of versions, once the leader has named the version.
import type { Context, Get, NodeId } from "@/exercises/raft-kv/api.ts";

type Write =
  | { id: string; op: "put"; key: string; value: number }
  | { id: string; op: "add"; key: string; amount: number };

/** A read begins with its first copy, so a message with its id was sent after it began. */
type Message =
  | { kind: "ask"; read: Get }
  | { kind: "check" | "confirm"; id: string; term: number }
  | { kind: "version"; id: string; version: number };

interface Inquiry {
  readonly key: string;
  readonly term: number;
  readonly askers: Set<NodeId>;
  readonly confirmers: Set<NodeId>;
}

const RETRY_MS = 200;

export class Store {
  /** Every value that each key has had. A version is a position in this list. */
  private readonly histories = new Map<string, number[]>();
  private readonly done = new Set<string>();
  private appliedTerm = 0;
  /** Reads that clients have sent to this node, by id. */
  private readonly reads = new Map<string, { read: Get; version: number | null }>();
  /** Reads for which this node checks that it still leads, by id. */
  private readonly inquiries = new Map<string, Inquiry>();

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.context.setTimer("retry", RETRY_MS);
  }

  onTimer(): void {
    this.context.setTimer("retry", RETRY_MS);
    for (const { read, version } of this.reads.values()) {
      if (version === null) this.ask(read);
    }
  }

  onCommand(command: Get | Write): void {
    if (command.op === "get") {
      if (this.reads.has(command.id)) return;
      this.reads.set(command.id, { read: command, version: null });
      this.ask(command);
    } else if (this.context.isLeader()) {
      if (this.done.has(command.id)) this.context.reply(command.id);
      else this.context.append(command);
    }
  }

  onApply(write: Write | null, term: number): void {
    this.appliedTerm = term;
    if (write === null) return;
    if (!this.done.has(write.id)) {
      this.done.add(write.id);
      const history = this.historyOf(write.key);
      history.push(write.op === "put" ? write.value : history[history.length - 1] + write.amount);
      this.answerReads();
    }
    if (this.isReadyLeader()) this.context.reply(write.id);
  }

  onMessage(from: NodeId, message: Message): void {
    switch (message.kind) {
      case "ask":
        return this.onAsk(from, message.read);
      case "check":
        if (this.context.term() > message.term) return;
        return this.context.send(from, { ...message, kind: "confirm" });
      case "confirm":
        return this.onConfirm(from, message.id, message.term);
      case "version":
        return this.onVersion(message.id, message.version);
    }
  }

  private ask(read: Get): void {
    if (this.context.isLeader()) return this.onAsk(this.context.id, read);
    for (const peer of this.context.peers) this.context.send(peer, { kind: "ask", read });
  }

  private onAsk(from: NodeId, { id, key }: Get): void {
    if (!this.isReadyLeader()) return;
    const term = this.context.term();
    let inquiry = this.inquiries.get(id);
    if (inquiry?.term !== term) {
      inquiry = { key, term, askers: new Set(), confirmers: new Set([this.context.id]) };
      this.inquiries.set(id, inquiry);
    }
    inquiry.askers.add(from);
    for (const peer of this.context.peers) {
      if (!inquiry.confirmers.has(peer)) this.context.send(peer, { kind: "check", id, term });
    }
  }

  private onConfirm(from: NodeId, id: string, term: number): void {
    const inquiry = this.inquiries.get(id);
    if (inquiry?.term !== term || term !== this.context.term() || !this.isReadyLeader()) return;
    inquiry.confirmers.add(from);
    if (inquiry.confirmers.size * 2 <= this.context.peers.length + 1) return;
    this.inquiries.delete(id);
    const version = this.historyOf(inquiry.key).length - 1;
    for (const asker of inquiry.askers) {
      if (asker === this.context.id) this.onVersion(id, version);
      else this.context.send(asker, { kind: "version", id, version });
    }
  }

  private onVersion(id: string, version: number): void {
    const waiting = this.reads.get(id);
    if (waiting !== undefined) waiting.version ??= version;
    this.answerReads();
  }

  private answerReads(): void {
    for (const [id, { read, version }] of this.reads) {
      const history = this.historyOf(read.key);
      if (version === null || version >= history.length) continue;
      this.reads.delete(id);
      this.context.reply(id, history[version]);
    }
  }

  private isReadyLeader(): boolean {
    return this.context.isLeader() && this.appliedTerm === this.context.term();
  }

  private historyOf(key: string): number[] {
    const history = this.histories.get(key) ?? [0];
    this.histories.set(key, history);
    return history;
  }
}
