/** One Raft for all four exercises. `crossed_programs.ts` fills in its design. */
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
const HEARTBEAT_MS = uses("slow timers") ? 100 : 60;
const ELECTION_MS = 200;
const ELECTION_MS_MAX = 600;
/** Time for which commands wait for their batch, and writes for their sync. */
const COLLECT_MS = 5;
/** The longest time that an answer or an apply may take, in whole ticks for a ticker. */
const LATE_MS = uses("ticker") ? 40 : 50;
const BATCH_SIZE = uses("batches") ? 4 : Infinity;
const APPLIED_MAX = 3;

export class RaftNode {
  role = "follower";
  term = 0;
  votedFor: NodeId | null = null;
  leaderId: NodeId | null = null;
  snapshot = { index: 0, term: 0, state: null as unknown };
  log: Entry[];
  savedIndex = 0;
  commitIndex = 0;
  appliedIndex = 0;
  /** The nodes that support this one: in a pre-vote, an election, or since the last quorum check. */
  supporters = new Set<NodeId>();
  nextIndex: Record<NodeId, number> = {};
  matchIndex: Record<NodeId, number> = {};
  /** By name: the time until an alarm is due. Only a ticker counts it down. */
  alarms = new Map<string, number>();
  /** By index and term: the IDs of the commands whose entries have only the body. */
  commandIds = new Map<string, string>();
  /** The messages that wait to be read. */
  inbox: [NodeId, object][] = [];
  /** The messages that wait for the next sync. */
  outbox: [NodeId, object][] = [];

  constructor(readonly context: Context, log: readonly Entry[] = []) {
    this.log = [...log];
    Object.assign(this, context.load("raft"));
    if (this.snapshot.index > 0) this.restore();
  }

  onStart() {
    if (uses("later sync")) this.context.sync();
    if (uses("ticker")) this.context.setTimer("tick", TICK_MS);
    this.waitForLeader(uses("slow timers") ? ELECTION_MS_MAX : this.drawTimeout());
    this.apply();
  }

  onCommand(command: Command) {
    if (uses("forwarding") && this.leaderId !== null) {
      return this.send(this.leaderId, { type: "Forward", command });
    }
    if (this.role !== "leader") return this.context.reply(command.id, { ok: false });
    this.log.push({ term: this.term, command: uses("bodies") ? command.body : command });
    if (uses("bodies")) this.commandIds.set(`${this.lastIndex()} ${this.term}`, command.id);
    this.persist(); // new entry
    if (!uses("batches")) this.broadcast();
    else this.ensureAlarm("batch", COLLECT_MS);
  }

  onMessage(from: NodeId, message: object) {
    if (!uses("late replies")) return this.read(from, message);
    this.inbox.push([from, message]);
    this.ensureAlarm("inbox", LATE_MS);
  }

  /** These messages have used up their time, so nothing that they cause waits again. */
  readInbox() {
    if (this.inbox.length === 0) return;
    for (const [from, message] of this.inbox.splice(0)) this.read(from, message);
    if (this.alarms.delete("sync")) this.sync();
    this.apply();
  }

  // deno-lint-ignore no-explicit-any
  read(from: NodeId, message: any) {
    const { type, term } = message;
    const isLoyal = (uses("check-quorum") || uses("loyalty")) && this.hasLeader();
    if (type === "RequestVote" && isLoyal) return;
    if (term > this.term) {
      this.term = term;
      this.votedFor = this.leaderId = null;
      this.persist();
      if (this.role !== "follower" || uses("slow timers")) this.becomeFollower();
    }
    if (type === "PreVote") this.onPreVote(from, message);
    else if (type === "RequestVote") this.onRequestVote(from, message);
    else if (type === "AppendEntries") this.onAppendEntries(from, message);
    else if (type === "InstallSnapshot") this.onInstallSnapshot(from, message);
    else if (type === "Forward") this.onCommand(message.command);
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

  ensureAlarm(name: string, delayMs: number) {
    if (!this.alarms.has(name)) this.setAlarm(name, delayMs);
  }

  onAlarm(name: string) {
    this.alarms.delete(name);
    // An unread heartbeat sets the election alarm again.
    if (name === "inbox" || name === "election") this.readInbox();
    if (this.alarms.has(name)) return;
    if (name === "sync") this.sync();
    else if (name === "apply") this.apply();
    else if (this.role === "leader") {
      if (name === "heartbeat" || name === "batch") this.broadcast();
      else if (name === "election" && uses("check-quorum")) this.checkQuorum();
    } else if (name === "election") {
      if (uses("pre-vote") && this.context.peers.length > 0) {
        this.askForSupport("pre-candidate", "PreVote");
      } else this.startElection();
    }
  }

  // ---- Elections ----

  becomeFollower() {
    this.role = "follower";
    this.resetElectionAlarm();
  }

  resetElectionAlarm() {
    const factor = uses("slow timers") && this.role === "candidate" ? 1.5 : 1;
    this.setAlarm("election", factor * this.drawTimeout());
  }

  /** With slow timers, every third timeout is the longest one allowed. */
  drawTimeout() {
    const factor = 1 + this.context.random();
    return uses("slow timers") ? Math.min(ELECTION_MS_MAX, 360 * factor) : ELECTION_MS * factor;
  }

  waitForLeader(timeoutMs: number) {
    this.role = "follower";
    this.setAlarm("election", timeoutMs);
    if (uses("loyalty")) this.setAlarm("lease", timeoutMs);
  }

  hasLeader() {
    return this.alarms.has("lease");
  }

  startElection() {
    this.term++;
    this.votedFor = this.context.id;
    this.leaderId = null;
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
    if (peers.length === 0) this.becomeLeader();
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
    this.answer(from, granted, { type: "PreVoteReply", askedTerm: request.term, granted });
  }

  onRequestVote(from: NodeId, request: RequestVote) {
    const isFree = request.term === this.term && (this.votedFor ?? from) === from;
    const voteGranted = isFree && this.isUpToDate(request);
    if (voteGranted) {
      this.votedFor = from;
      this.persist(); // vote
      this.becomeFollower();
    }
    this.answer(from, voteGranted, { type: "RequestVoteReply", voteGranted });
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
  follows({ term, leaderId }: AppendEntries | InstallSnapshot) {
    if (term < this.term) return false;
    this.leaderId = leaderId;
    if (uses("pre-vote") || uses("check-quorum")) this.setAlarm("lease", ELECTION_MS);
    this.waitForLeader(this.drawTimeout());
    return true;
  }

  onAppendEntries(from: NodeId, request: AppendEntries) {
    const { prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
    const type = "AppendEntriesReply";
    if (!this.follows(request)) return this.answer(from, false, { type, success: false });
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
    if (!this.follows(request)) return this.answer(from, false, { type });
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
    if (index <= this.commitIndex) return;
    this.commitIndex = index;
    if (uses("saved commit")) this.persist();
    if (uses("late applier") && this.role !== "leader") this.ensureAlarm("apply", LATE_MS);
    else this.apply();
  }

  apply() {
    while (this.appliedIndex < this.commitIndex) {
      const { term, command } = this.log[this.appliedIndex++ - this.snapshot.index];
      this.context.apply(this.appliedIndex, command);
      const id = this.commandIds.get(`${this.appliedIndex} ${term}`) ?? Object(command).id;
      if (this.role === "leader" && id !== undefined) this.context.reply(id, { ok: true });
    }
    const last = this.appliedIndex;
    // Only the last exercise has snapshots.
    if (!("snapshot" in this.context) || last - this.snapshot.index <= APPLIED_MAX) return;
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
    if (uses("later sync")) this.store("write");
    if (uses("slow disk")) return this.ensureAlarm("sync", LATE_MS);
    if (uses("later sync")) return this.ensureAlarm("sync", COLLECT_MS);
    this.store("save");
    this.savedIndex = this.lastIndex();
  }

  store(call: "write" | "save") {
    const { term, votedFor, snapshot, log } = this;
    const commitIndex = uses("saved commit") ? this.commitIndex : 0;
    this.context[call]("raft", { term, votedFor, snapshot, log, commitIndex });
  }

  sync() {
    if (uses("later sync")) this.context.sync();
    else this.store("save");
    this.savedIndex = this.lastIndex();
    for (const [to, message] of this.outbox.splice(0)) this.context.send(to, message);
    if (this.role === "leader") this.advanceCommit();
  }

  answer(to: NodeId, isYes: boolean, fields: object) {
    if (isYes || !uses("silent refusals")) this.send(to, fields);
  }

  send(to: NodeId, fields: object) {
    const message = { ...fields, term: this.term };
    if (this.alarms.has("sync")) this.outbox.push([to, message]);
    else this.context.send(to, message);
  }
}
