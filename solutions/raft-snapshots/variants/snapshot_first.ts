// hidden: truthlab-hidden-7f3a
// Every commit makes a snapshot, and a leader sends it to all who have not confirmed as much.
import type {
  Command,
  Context,
  Entry,
  InstallSnapshot,
  NodeId,
  RequestVote,
} from "@/exercises/raft-snapshots/api.ts";

interface AppendEntries {
  type: "AppendEntries";
  term: number;
  leaderId: NodeId;
  prevLogIndex: number;
  prevLogTerm: number;
  entries: Entry[];
  leaderCommit: number;
}

interface Snapshot {
  index: number;
  term: number;
  state: unknown;
}

type Message =
  | RequestVote
  | AppendEntries
  | { type: "RequestVoteReply"; term: number; voteGranted: boolean }
  | { type: "AppendEntriesReply"; term: number; success: boolean; upTo: number }
  | InstallSnapshot
  | { type: "InstallSnapshotReply"; term: number; upTo: number };

const PAGE_SIZE = 64;

interface Ballot {
  term: number;
  votedFor: NodeId | null;
}

interface StoredLog {
  after: number;
  entries: Entry[];
}

export class RaftNode {
  private role: "follower" | "candidate" | "leader" = "follower";
  private term = 0;
  private votedFor: NodeId | null = null;
  private votes = new Set<NodeId>();
  private applied = 0;
  private snapshot: Snapshot = { index: 0, term: 0, state: null };
  /** The entries after the snapshot. */
  private log: Entry[] = [];
  private readonly confirmed = new Map<NodeId, number>();

  constructor(private readonly context: Context) {}

  onStart(): void {
    const ballot = this.context.load("ballot") as Ballot | undefined;
    this.term = ballot?.term ?? 0;
    this.votedFor = ballot?.votedFor ?? null;
    this.snapshot = (this.context.load("snapshot") as Snapshot | undefined) ?? this.snapshot;
    this.loadLog();
    this.applied = this.snapshot.index;
    if (this.applied > 0) this.context.restore(this.applied, this.snapshot.state);
    this.restartElectionTimer();
  }

  onCommand(command: Command): void {
    if (this.role !== "leader") return this.context.reply(command.id, { ok: false });
    // The next heartbeat takes it along.
    this.replaceTail(this.lastIndex(), [{ term: this.term, command }]);
  }

  onTimer(name: string): void {
    if (name === "election") this.campaign();
    else if (this.role === "leader") this.beat();
  }

  onMessage(from: NodeId, message: Message): void {
    if (message.term > this.term) {
      this.term = message.term;
      this.votedFor = null;
      this.storeBallot();
      if (this.role === "leader") this.restartElectionTimer();
      this.role = "follower";
    }
    const isCurrent = message.term === this.term;
    switch (message.type) {
      case "RequestVote":
        return this.onRequestVote(from, message);
      case "RequestVoteReply":
        if (isCurrent && message.voteGranted && this.role === "candidate") this.addVote(from);
        return;
      case "AppendEntries":
        return this.onAppendEntries(from, message);
      case "AppendEntriesReply":
        if (isCurrent && message.success) this.onConfirmed(from, message.upTo);
        return;
      case "InstallSnapshot":
        return this.onInstallSnapshot(from, message);
      case "InstallSnapshotReply":
        if (isCurrent) this.onConfirmed(from, message.upTo);
        return;
    }
  }

  // ---- Elections ----

  private campaign(): void {
    this.role = "candidate";
    this.term++;
    this.votedFor = this.context.id;
    this.storeBallot();
    this.votes = new Set();
    this.restartElectionTimer();
    for (const peer of this.context.peers) {
      this.context.send(peer, {
        type: "RequestVote",
        term: this.term,
        candidateId: this.context.id,
        lastLogIndex: this.lastIndex(),
        lastLogTerm: this.termAt(this.lastIndex()),
      });
    }
    this.addVote(this.context.id);
  }

  private onRequestVote(from: NodeId, request: RequestVote): void {
    const last = this.lastIndex();
    const lead = request.lastLogTerm - this.termAt(last) || request.lastLogIndex - last;
    const voteGranted = request.term === this.term && (this.votedFor ?? from) === from && lead >= 0;
    if (voteGranted) {
      this.votedFor = from;
      this.storeBallot();
      this.restartElectionTimer();
    }
    this.context.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });
  }

  private addVote(voter: NodeId): void {
    this.votes.add(voter);
    if (!this.isMajority(this.votes.size)) return;
    this.role = "leader";
    this.context.clearTimer("election");
    this.takeOffice();
    this.beat();
  }

  private isMajority(count: number): boolean {
    return count * 2 > this.context.peers.length + 1;
  }

  private follow(): void {
    this.role = "follower";
    this.restartElectionTimer();
  }

  private restartElectionTimer(): void {
    this.context.setTimer("election", 200 + this.context.random() * 200);
  }

  // ---- The leader ----

  private beat(): void {
    this.context.setTimer("heartbeat", 50);
    for (const peer of this.context.peers) this.replicate(peer);
  }

  private takeOffice(): void {
    this.confirmed.clear();
    this.replaceTail(this.lastIndex(), [{ term: this.term, command: null }]);
  }

  private replicate(peer: NodeId): void {
    const after = this.confirmed.get(peer) ?? 0;
    if (after < this.snapshot.index) return this.sendSnapshot(peer);
    this.context.send(peer, {
      type: "AppendEntries",
      term: this.term,
      leaderId: this.context.id,
      prevLogIndex: after,
      prevLogTerm: this.termAt(after),
      entries: this.log.slice(after - this.snapshot.index).slice(0, PAGE_SIZE),
      leaderCommit: this.applied,
    });
  }

  private sendSnapshot(peer: NodeId): void {
    this.context.send(peer, {
      type: "InstallSnapshot",
      term: this.term,
      leaderId: this.context.id,
      lastIncludedIndex: this.snapshot.index,
      lastIncludedTerm: this.snapshot.term,
      data: this.snapshot.state,
    });
  }

  private onConfirmed(peer: NodeId, upTo: number): void {
    if (this.role !== "leader" || upTo <= (this.confirmed.get(peer) ?? 0)) return;
    this.confirmed.set(peer, upTo);
    for (let index = this.lastIndex(); index > this.applied; index--) {
      const holders = [...this.confirmed.values()].filter((mark) => mark >= index).length + 1;
      if (this.isMajority(holders) && this.termAt(index) === this.term) this.applyUpTo(index);
    }
    if (upTo < this.lastIndex()) this.replicate(peer);
  }

  // ---- The follower ----

  private onAppendEntries(from: NodeId, message: AppendEntries): void {
    const { prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
    const isCurrent = message.term === this.term;
    if (isCurrent) this.follow();
    const fits = prevLogIndex <= this.snapshot.index || this.termAt(prevLogIndex) === prevLogTerm;
    const success = isCurrent && fits;
    // A refusal names the applied entries: every leader has them.
    const upTo = success ? prevLogIndex + entries.length : this.applied;
    if (success) {
      this.merge(prevLogIndex, entries);
      this.applyUpTo(Math.min(leaderCommit, upTo));
    }
    this.context.send(from, { type: "AppendEntriesReply", term: this.term, success, upTo });
  }

  private merge(after: number, entries: Entry[]): void {
    const known = entries.findIndex((entry, i) =>
      after + i >= this.snapshot.index && this.termAt(after + i + 1) !== entry.term
    );
    if (known >= 0) this.replaceTail(after + known, entries.slice(known));
  }

  private onInstallSnapshot(from: NodeId, message: InstallSnapshot): void {
    const { lastIncludedIndex: index, lastIncludedTerm: term, data: state } = message;
    const isCurrent = message.term === this.term;
    if (isCurrent) this.follow();
    if (isCurrent && index > this.applied) {
      if (this.termAt(index) === term) {
        // This node has all these entries, and now knows that they are committed.
        this.applyUpTo(index);
      } else {
        this.adopt({ index, term, state }, []);
        this.applied = index;
        this.context.restore(index, state);
      }
    }
    const upTo = isCurrent ? index : 0;
    this.context.send(from, { type: "InstallSnapshotReply", term: this.term, upTo });
  }

  // ---- The disk ----

  private storeBallot(): void {
    this.context.save("ballot", { term: this.term, votedFor: this.votedFor });
  }

  private adopt(snapshot: Snapshot, rest: Entry[]): void {
    this.snapshot = snapshot;
    this.log = rest;
    this.context.save("snapshot", snapshot);
    this.storeLog();
  }

  private storeLog(): void {
    this.context.save("log", { after: this.snapshot.index, entries: this.log });
  }

  /** After a crash, the saved log may be older than the saved snapshot. */
  private loadLog(): void {
    const stored = this.context.load("log") as StoredLog | undefined;
    if (stored === undefined) return;
    const covered = this.snapshot.index - stored.after;
    const fits = covered === 0 || stored.entries[covered - 1]?.term === this.snapshot.term;
    this.log = fits ? stored.entries.slice(covered) : [];
    if (covered > 0) this.storeLog();
  }

  // ---- The log ----

  private replaceTail(after: number, entries: Entry[]): void {
    this.log.splice(after - this.snapshot.index, Infinity, ...entries);
    this.storeLog();
  }

  private applyUpTo(index: number): void {
    if (index <= this.applied) return;
    while (this.applied < index) {
      const { term, command } = this.log[this.applied - this.snapshot.index];
      this.context.apply(++this.applied, command);
      if (this.role === "leader" && term === this.term && command !== null) {
        this.context.reply((command as Command).id, { ok: true });
      }
    }
    const snapshot = { index, term: this.termAt(index), state: this.context.snapshot() };
    this.adopt(snapshot, this.log.slice(index - this.snapshot.index));
  }

  private lastIndex(): number {
    return this.snapshot.index + this.log.length;
  }

  /** 0 for an entry that this node does not know, or no longer. */
  private termAt(index: number): number {
    if (index === this.snapshot.index) return this.snapshot.term;
    return this.log[index - this.snapshot.index - 1]?.term ?? 0;
  }
}
