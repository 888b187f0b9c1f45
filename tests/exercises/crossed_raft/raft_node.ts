/** One Raft for the log, crashes and snapshots. `crossed_programs.ts` fills in its design. */
import type {
  AppendEntries,
  AppendEntriesReply,
  Command,
  Context,
  Entry,
  InstallSnapshot,
  NodeId,
  RequestVote,
} from "@/exercises/raft-snapshots/api.ts";

const DESIGN: readonly string[] = [];
const uses = (choice: string) => DESIGN.includes(choice);

const TICK_MS = 20;
const HEARTBEAT_MS = 60;
const ELECTION_MS = 200;
/** Time for which commands wait for their batch, and writes for their sync. */
const COLLECT_MS = 5;
const BATCH_SIZE = uses("batches") ? 4 : Infinity;
const APPLIED_MAX = 3;

export class RaftNode {
  role = "follower";
  term = 0;
  votedFor: NodeId | null = null;
  snapshot = { index: 0, term: 0, state: null as unknown };
  log: Entry[] = [];
  savedIndex = 0;
  appliedIndex = 0;
  /** The nodes that support this one: in a pre-vote, an election, or since the last quorum check. */
  supporters = new Set<NodeId>();
  nextIndex: Record<NodeId, number> = {};
  matchIndex: Record<NodeId, number> = {};
  /** By name: the time until an alarm is due. Only a ticker counts it down. */
  alarms = new Map<string, number>();
  /** The messages that wait for the next sync. */
  outbox: [NodeId, object][] = [];

  constructor(readonly context: Context) {
    Object.assign(this, context.load("raft"));
    if (this.snapshot.index > 0) this.restore();
  }

  onStart() {
    if (uses("later sync")) this.context.sync();
    if (uses("ticker")) this.context.setTimer("tick", TICK_MS);
    this.becomeFollower();
  }

  onCommand(command: Command) {
    if (this.role !== "leader") return this.context.reply(command.id, { ok: false });
    this.log.push({ term: this.term, command });
    this.persist(); // new entry
    if (!uses("batches")) this.broadcast();
    else if (!this.alarms.has("batch")) this.setAlarm("batch", COLLECT_MS);
  }

  // deno-lint-ignore no-explicit-any
  onMessage(from: NodeId, message: any) {
    const { type, term } = message;
    if (type === "RequestVote" && uses("check-quorum") && this.hasLeader()) return;
    if (term > this.term) {
      this.term = term;
      this.votedFor = null;
      this.persist();
      if (this.role !== "follower") this.becomeFollower();
    }
    if (type === "PreVote") this.onPreVote(from, message);
    else if (type === "RequestVote") this.onRequestVote(from, message);
    else if (type === "AppendEntries") this.onAppendEntries(from, message);
    else if (type === "InstallSnapshot") this.onInstallSnapshot(from, message);
    else if (type === "PreVoteReply") {
      const isCurrent = this.role === "pre-candidate" && message.askedTerm === this.term;
      if (isCurrent && message.granted && this.gainsMajority(from)) this.startElection();
    } else if (term < this.term) return;
    else if (type === "RequestVoteReply") {
      const counts = this.role === "candidate" && message.voteGranted;
      if (counts && this.gainsMajority(from)) this.becomeLeader();
    } else if (this.role === "leader") this.onFollowerReply(from, message);
  }

  // ---- Time ----

  onTimer(name: string) {
    if (name !== "tick") return this.onAlarm(name);
    this.context.setTimer("tick", TICK_MS);
    for (const [alarm, leftMs] of this.alarms) this.alarms.set(alarm, leftMs - TICK_MS);
    for (const [alarm, leftMs] of this.alarms) if (leftMs <= 0) this.onAlarm(alarm);
  }

  setAlarm(name: string, delayMs: number) {
    this.alarms.set(name, uses("ticker") ? delayMs : 0);
    if (!uses("ticker")) this.context.setTimer(name, delayMs);
  }

  onAlarm(name: string) {
    this.alarms.delete(name);
    if (name === "sync") this.sync();
    else if (this.role === "leader") {
      if (name === "heartbeat" || name === "batch") this.broadcast();
      else if (name === "election" && uses("check-quorum")) this.checkQuorum();
    } else if (name === "election") {
      if (uses("pre-vote")) this.askForSupport("pre-candidate", "PreVote");
      else this.startElection();
    }
  }

  // ---- Elections ----

  becomeFollower() {
    this.role = "follower";
    this.resetElectionAlarm();
  }

  resetElectionAlarm() {
    this.setAlarm("election", ELECTION_MS * (1 + this.context.random()));
  }

  hasLeader() {
    return this.alarms.has("lease");
  }

  startElection() {
    this.term++;
    this.votedFor = this.context.id;
    this.persist();
    this.askForSupport("candidate", "RequestVote");
  }

  askForSupport(role: string, type: string) {
    const { id, peers } = this.context;
    this.role = role;
    this.supporters = new Set([id]);
    this.resetElectionAlarm();
    const lastLogIndex = this.lastIndex();
    const lastLogTerm = this.termAt(lastLogIndex);
    for (const peer of peers) this.send(peer, { type, candidateId: id, lastLogIndex, lastLogTerm });
  }

  gainsMajority(supporter: NodeId) {
    return 2 * this.supporters.add(supporter).size > this.context.peers.length + 1;
  }

  isUpToDate({ lastLogIndex, lastLogTerm }: RequestVote) {
    const ownTerm = this.termAt(this.lastIndex());
    return lastLogTerm > ownTerm || (lastLogTerm === ownTerm && lastLogIndex >= this.lastIndex());
  }

  onPreVote(from: NodeId, request: RequestVote) {
    const granted = this.role !== "leader" && !this.hasLeader() && this.isUpToDate(request);
    this.send(from, { type: "PreVoteReply", askedTerm: request.term, granted });
  }

  onRequestVote(from: NodeId, request: RequestVote) {
    const isFree = request.term === this.term && (this.votedFor ?? from) === from;
    const voteGranted = isFree && this.isUpToDate(request);
    if (voteGranted) {
      this.votedFor = from;
      this.persist(); // vote
      this.becomeFollower();
    }
    this.send(from, { type: "RequestVoteReply", voteGranted });
  }

  checkQuorum() {
    if (!this.gainsMajority(this.context.id)) return this.becomeFollower();
    this.supporters.clear();
    this.resetElectionAlarm();
  }

  // ---- The leader ----

  becomeLeader() {
    this.role = "leader";
    this.resetElectionAlarm();
    for (const peer of this.context.peers) {
      this.nextIndex[peer] = this.lastIndex() + 1;
      this.matchIndex[peer] = 0;
    }
    if (uses("no-op")) {
      this.log.push({ term: this.term, command: null });
      this.persist();
    }
    this.broadcast();
  }

  broadcast() {
    this.setAlarm("heartbeat", HEARTBEAT_MS);
    for (const peer of this.context.peers) this.replicate(peer);
  }

  /** Waits for no sync, since the leader counts its own copy only after one. */
  replicate(peer: NodeId) {
    const header = { term: this.term, leaderId: this.context.id };
    const prevLogIndex = this.nextIndex[peer] - 1;
    if (prevLogIndex < this.snapshot.index) {
      const { index: lastIncludedIndex, term: lastIncludedTerm, state: data } = this.snapshot;
      const snapshot = { lastIncludedIndex, lastIncludedTerm, data };
      return this.context.send(peer, { type: "InstallSnapshot", ...header, ...snapshot });
    }
    const entries = this.entriesAfter(prevLogIndex, BATCH_SIZE);
    const previous = { prevLogIndex, prevLogTerm: this.termAt(prevLogIndex) };
    const news = { entries, leaderCommit: this.appliedIndex };
    this.context.send(peer, { type: "AppendEntries", ...header, ...previous, ...news });
    if (uses("pipelining")) this.nextIndex[peer] += entries.length;
  }

  onFollowerReply(from: NodeId, reply: AppendEntriesReply) {
    const { matchIndex, retryIndex, conflictTerm } = reply;
    const nextBefore = this.nextIndex[from];
    this.supporters.add(from);
    if (matchIndex > this.matchIndex[from]) {
      this.matchIndex[from] = matchIndex;
      this.nextIndex[from] = Math.max(nextBefore, matchIndex + 1);
      this.advanceCommit();
      if (uses("batches") && this.nextIndex[from] <= this.lastIndex()) this.replicate(from);
    } else if (retryIndex !== undefined) {
      const place = this.log.findLastIndex(({ term }) => term === conflictTerm);
      const guess = place < 0 ? retryIndex : this.snapshot.index + place + 2;
      this.nextIndex[from] = Math.max(this.matchIndex[from] + 1, Math.min(nextBefore, guess));
      if (this.nextIndex[from] < nextBefore) this.replicate(from);
    }
  }

  advanceCommit() {
    const copies = [this.savedIndex].concat(Object.values(this.matchIndex));
    const index = copies.sort((one, other) => other - one)[copies.length >> 1];
    if (this.termAt(index) === this.term) this.commit(index);
  }

  // ---- The follower ----

  /** Follows the sender of a request, unless its term is over. */
  follows({ term }: AppendEntries | InstallSnapshot) {
    if (term < this.term) return false;
    this.becomeFollower();
    if (uses("pre-vote") || uses("check-quorum")) this.setAlarm("lease", ELECTION_MS);
    return true;
  }

  onAppendEntries(from: NodeId, request: AppendEntries) {
    const { prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
    const type = "AppendEntriesReply";
    if (!this.follows(request)) return this.send(from, { type, success: false });
    if (prevLogIndex >= this.snapshot.index && this.termAt(prevLogIndex) !== prevLogTerm) {
      return this.send(from, { type, success: false, ...this.describeMismatch(prevLogIndex) });
    }
    const matchIndex = prevLogIndex + entries.length;
    const known = entries.findIndex(({ term }, offset) => {
      const index = prevLogIndex + offset + 1;
      return index > this.snapshot.index && this.termAt(index) !== term;
    });
    if (known >= 0) {
      this.log.length = prevLogIndex + known - this.snapshot.index;
      this.log = this.log.concat(entries.slice(known));
      this.persist(); // leader's entries
    }
    this.send(from, { type, success: true, matchIndex });
    this.commit(Math.min(leaderCommit, matchIndex));
  }

  describeMismatch(index: number) {
    if (!uses("fast backup")) return { retryIndex: index };
    if (index > this.lastIndex()) return { retryIndex: this.lastIndex() + 1 };
    const conflictTerm = this.termAt(index);
    const place = this.log.findIndex(({ term }) => term === conflictTerm);
    return { retryIndex: this.snapshot.index + place + 1, conflictTerm };
  }

  onInstallSnapshot(from: NodeId, request: InstallSnapshot) {
    const { lastIncludedIndex: index, lastIncludedTerm: term, data: state } = request;
    const type = "InstallSnapshotReply";
    if (!this.follows(request)) return this.send(from, { type });
    if (index > this.appliedIndex) {
      this.log = this.termAt(index) === term ? this.entriesAfter(index) : [];
      this.snapshot = { index, term, state };
      this.persist(); // leader's snapshot
      this.restore();
    }
    this.send(from, { type, matchIndex: index });
  }

  // ---- The log and the disk ----

  lastIndex() {
    return this.snapshot.index + this.log.length;
  }

  termAt(index: number) {
    if (index === this.snapshot.index) return this.snapshot.term;
    return this.log[index - this.snapshot.index - 1]?.term;
  }

  entriesAfter(index: number, count = Infinity) {
    return this.log.slice(index - this.snapshot.index, index - this.snapshot.index + count);
  }

  commit(index: number) {
    while (this.appliedIndex < index) {
      const command = this.log[this.appliedIndex++ - this.snapshot.index].command as Command | null;
      this.context.apply(this.appliedIndex, command);
      if (this.role === "leader" && command !== null) this.context.reply(command.id, { ok: true });
    }
    // Only the last exercise has snapshots.
    if (!("snapshot" in this.context) || index - this.snapshot.index <= APPLIED_MAX) return;
    const last = this.appliedIndex;
    const snapshot = { index: last, term: this.termAt(last), state: this.context.snapshot() };
    this.log = this.entriesAfter(last);
    this.snapshot = snapshot;
    this.persist();
  }

  restore() {
    this.context.restore(this.snapshot.index, this.snapshot.state);
    this.appliedIndex = this.snapshot.index;
  }

  persist() {
    const { term, votedFor, snapshot, log } = this;
    this.context[uses("later sync") ? "write" : "save"]("raft", { term, votedFor, snapshot, log });
    if (!uses("later sync")) this.savedIndex = this.lastIndex();
    else if (!this.alarms.has("sync")) this.setAlarm("sync", COLLECT_MS);
  }

  sync() {
    this.context.sync();
    this.savedIndex = this.lastIndex();
    for (const [to, message] of this.outbox.splice(0)) this.context.send(to, message);
    if (this.role === "leader") this.advanceCommit();
  }

  send(to: NodeId, fields: object) {
    const message = { ...fields, term: this.term };
    if (this.alarms.has("sync")) this.outbox.push([to, message]);
    else this.context.send(to, message);
  }
}
