// hidden: truthlab-hidden-7f3a
// The disk holds a journal of changes that is never overwritten, and a restart replays it.
import type {
  AppendEntries,
  AppendEntriesReply,
  Command,
  Context,
  Entry,
  Message,
  NodeId,
  RequestVote,
} from "@/exercises/raft-persistence/api.ts";

interface Progress {
  next: number;
  match: number;
}

type Change =
  | { kind: "ballot"; term: number; votedFor: NodeId | null }
  | { kind: "entries"; after: number; entries: readonly Entry[] };

const HEARTBEAT_MS = 50;

export class RaftNode {
  private role: "follower" | "candidate" | "leader" = "follower";
  private term = 0;
  private votedFor: NodeId | null = null;
  private votes = new Set<NodeId>();
  private log: Entry[] = [];
  private applied = 0;
  private followers = new Map<NodeId, Progress>();
  private waiting = new Set<string>();
  private journalLength = 0;

  constructor(private readonly context: Context) {}

  onStart(): void {
    // The last change may have reached only the disk's cache.
    this.context.sync();
    for (;;) {
      const change = this.context.load(`change ${this.journalLength}`) as Change | undefined;
      if (change === undefined) break;
      this.replay(change);
      this.journalLength += 1;
    }
    this.resetElectionTimer();
  }

  onTimer(name: string): void {
    if (name === "election") this.campaign();
    else if (this.role === "leader") this.heartbeat();
  }

  onCommand(command: Command): void {
    if (this.role !== "leader") return this.context.reply(command.id, { ok: false });
    this.replaceAfter(this.lastIndex(), [{ term: this.term, command }]);
    this.waiting.add(command.id);
  }

  onMessage(from: NodeId, message: Message): void {
    if (message.term > this.term) {
      if (this.role === "leader") this.resetElectionTimer();
      this.role = "follower";
      this.term = message.term;
      this.votedFor = null;
      this.recordBallot();
    }
    const isCurrent = message.term === this.term;
    switch (message.type) {
      case "RequestVote":
        return this.onRequestVote(from, message);
      case "RequestVoteReply":
        if (isCurrent && this.role === "candidate" && message.voteGranted) this.countVote(from);
        return;
      case "AppendEntries":
        if (isCurrent) this.follow();
        return this.onAppendEntries(from, message);
      case "AppendEntriesReply":
        if (isCurrent && this.role === "leader") this.onAppendReply(from, message);
        return;
    }
  }

  // ---- Elections ----

  private campaign(): void {
    this.role = "candidate";
    this.term += 1;
    this.votedFor = this.context.id;
    this.recordBallot();
    this.votes.clear();
    this.resetElectionTimer();
    for (const peer of this.context.peers) {
      this.context.send(peer, {
        type: "RequestVote",
        term: this.term,
        candidateId: this.context.id,
        lastLogIndex: this.lastIndex(),
        lastLogTerm: this.termAt(this.lastIndex()),
      });
    }
    this.countVote(this.context.id);
  }

  private onRequestVote(from: NodeId, request: RequestVote): void {
    const last = this.lastIndex();
    const lead = request.lastLogTerm - this.termAt(last) || request.lastLogIndex - last;
    const voteGranted = request.term === this.term && (this.votedFor ?? from) === from && lead >= 0;
    if (voteGranted) {
      this.votedFor = from;
      this.recordBallot();
      this.resetElectionTimer();
    }
    this.context.send(from, { type: "RequestVoteReply", term: this.term, voteGranted });
  }

  private countVote(voter: NodeId): void {
    this.votes.add(voter);
    if (this.votes.size * 2 <= this.context.peers.length + 1) return;
    this.role = "leader";
    this.context.clearTimer("election");
    this.lead();
  }

  private follow(): void {
    this.role = "follower";
    this.resetElectionTimer();
  }

  private resetElectionTimer(): void {
    this.context.setTimer("election", 200 + this.context.random() * 200);
  }

  // ---- The leader ----

  private lead(): void {
    for (const peer of this.context.peers) {
      this.followers.set(peer, { next: this.lastIndex() + 1, match: 0 });
    }
    this.replaceAfter(this.lastIndex(), [{ term: this.term, command: null }]);
    this.heartbeat();
  }

  private heartbeat(): void {
    this.context.setTimer("heartbeat", HEARTBEAT_MS);
    for (const [peer, follower] of this.followers) this.replicate(peer, follower);
  }

  private replicate(peer: NodeId, follower: Progress): void {
    const prevLogIndex = follower.next - 1;
    this.context.send(peer, {
      type: "AppendEntries",
      term: this.term,
      leaderId: this.context.id,
      prevLogIndex,
      prevLogTerm: this.termAt(prevLogIndex),
      entries: this.log.slice(prevLogIndex),
      leaderCommit: this.applied,
    });
  }

  private onAppendReply(peer: NodeId, reply: AppendEntriesReply): void {
    const follower = this.followers.get(peer);
    if (follower === undefined) return;
    if (reply.success) {
      follower.match = Math.max(follower.match, reply.index);
      follower.next = Math.max(follower.next, follower.match + 1);
      return this.advanceCommit();
    }
    const next = Math.max(follower.match, reply.index) + 1;
    if (next >= follower.next) return;
    follower.next = next;
    this.replicate(peer, follower);
  }

  private advanceCommit(): void {
    const matches = [...this.followers.values()].map((follower) => follower.match);
    const sorted = [this.lastIndex(), ...matches].sort((one, other) => other - one);
    const index = sorted[Math.floor(sorted.length / 2)];
    if (this.termAt(index) === this.term) this.applyUpTo(index);
  }

  // ---- The follower ----

  private onAppendEntries(leader: NodeId, request: AppendEntries): void {
    const { prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
    if (request.term < this.term || prevLogIndex > this.lastIndex()) {
      return this.answer(leader, false, this.lastIndex());
    }
    const ownTerm = this.termAt(prevLogIndex);
    if (ownTerm !== prevLogTerm) {
      return this.answer(leader, false, this.log.findIndex((entry) => entry.term === ownTerm));
    }
    const firstNew = entries.findIndex((entry, offset) => {
      return this.termAt(prevLogIndex + offset + 1) !== entry.term;
    });
    if (firstNew >= 0) this.replaceAfter(prevLogIndex + firstNew, entries.slice(firstNew));
    const confirmed = prevLogIndex + entries.length;
    this.applyUpTo(Math.min(leaderCommit, confirmed));
    this.answer(leader, true, confirmed);
  }

  private answer(leader: NodeId, success: boolean, index: number): void {
    this.context.send(leader, { type: "AppendEntriesReply", term: this.term, success, index });
  }

  // ---- The journal ----

  private recordBallot(): void {
    this.record({ kind: "ballot", term: this.term, votedFor: this.votedFor });
  }

  private replaceAfter(after: number, entries: readonly Entry[]): void {
    this.record({ kind: "entries", after, entries });
    this.log = [...this.log.slice(0, after), ...entries];
  }

  private record(change: Change): void {
    this.context.write(`change ${this.journalLength}`, change);
    this.context.sync();
    this.journalLength += 1;
  }

  private replay(change: Change): void {
    if (change.kind === "ballot") {
      this.term = change.term;
      this.votedFor = change.votedFor;
    } else {
      this.log.splice(change.after, Infinity, ...change.entries);
    }
  }

  // ---- The log ----

  private applyUpTo(index: number): void {
    while (this.applied < index) {
      const command = this.log[this.applied].command as Command | null;
      this.applied += 1;
      this.context.apply(this.applied, command);
      if (command !== null && this.waiting.delete(command.id)) {
        this.context.reply(command.id, { ok: true });
      }
    }
  }

  private lastIndex(): number {
    return this.log.length;
  }

  private termAt(index: number): number {
    return this.log[index - 1]?.term ?? 0;
  }
}
