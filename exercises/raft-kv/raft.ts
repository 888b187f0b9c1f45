import { type Context, copyData, type Data, type NodeId, type Observation } from "@/engine/mod.ts";

export const HEARTBEAT_INTERVAL_MS = 100;
/** Minimum election timeout. The maximum is twice as long. */
export const ELECTION_TIMEOUT_MS = 300;

/** Committed entries are saved in pages of this length, so that a long log is not saved each time. */
export const PAGE_LENGTH = 32;

/** Names of Raft's timers. */
export const ELECTION_TIMER = "raft:election";
export const HEARTBEAT_TIMER = "raft:heartbeat";

/** An entry of the log. A new leader's first entry has the command null. */
interface Entry {
  readonly term: number;
  readonly command: Data;
}

/** The messages of figure 2 of the Raft paper. */
interface RequestVote {
  readonly type: "RequestVote";
  readonly term: number;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

interface RequestVoteReply {
  readonly type: "RequestVoteReply";
  readonly term: number;
  readonly voteGranted: boolean;
}

interface AppendEntries {
  readonly type: "AppendEntries";
  readonly term: number;
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly Entry[];
  readonly leaderCommit: number;
}

interface AppendEntriesReply {
  readonly type: "AppendEntriesReply";
  readonly term: number;
  readonly success: boolean;
  readonly matchIndex: number;
}

type Message = RequestVote | RequestVoteReply | AppendEntries | AppendEntriesReply;

export const MESSAGE_TYPES: readonly string[] = [
  "RequestVote",
  "RequestVoteReply",
  "AppendEntries",
  "AppendEntriesReply",
] satisfies readonly Message["type"][];

interface Saved extends Pick<Raft, "term" | "votedFor"> {
  /** The entries after the pages. */
  readonly log: readonly Entry[];
  readonly pageCount?: number;
}

/** A correct Raft, on which the learner's store runs. */
export abstract class Raft {
  role: "follower" | "candidate" | "leader" = "follower";
  term = 0;
  votedFor: NodeId | null = null;
  log: Entry[] = [];
  commitIndex = 0;
  readonly #votes = new Set<NodeId>();
  readonly #nextIndex = new Map<NodeId, number>();
  readonly #matchIndex = new Map<NodeId, number>();
  readonly #context: Context;
  readonly #batchLengthMax: number;
  #pageCount = 0;

  /**
   * @param batchLengthMax maximum number of entries in a message. Without a limit, each append
   * resends all entries that a follower lacks. Simulated runs are short enough for that, and their
   * monitors read the length of the leader's log from its messages.
   */
  constructor(context: Context, batchLengthMax = Infinity) {
    this.#context = context;
    this.#batchLengthMax = batchLengthMax;
    const saved = context.load("Raft") as Saved | undefined;
    if (saved === undefined) return;
    const { term, votedFor, log, pageCount = 0 } = saved;
    const pages = Array.from({ length: pageCount }, (_, page) => context.load(`Raft page ${page}`));
    Object.assign(this, { term, votedFor, log: [...pages.flat(), ...log] });
    this.#pageCount = pageCount;
  }

  /** Called for each committed entry, in order, and again from the first one after a restart. */
  protected abstract apply(entry: Data, term: number): void;

  protected start(): void {
    this.#resetElectionTimer();
  }

  /** Appends a command if this node is the leader. */
  append(command: Data): void {
    if (this.role !== "leader") return;
    this.log.push({ term: this.term, command: copyData(command, "entry") });
    this.#save();
    this.#sendAppends();
  }

  /** Handles a timer of Raft. Returns false if the timer belongs to the learner's store. */
  protected handleTimer(timer: string): boolean {
    if (timer === ELECTION_TIMER) this.#startElection();
    else if (timer === HEARTBEAT_TIMER) this.#sendAppends();
    else return false;
    return true;
  }

  /** Handles a message of Raft. Returns false if the message belongs to the learner's store. */
  protected handleMessage(from: NodeId, data: Data): boolean {
    if (!belongsToRaft(data)) return false;
    const message = data as Message;
    if (message.term > this.term) {
      this.term = message.term;
      this.votedFor = null;
      this.#save();
      // A running election timer goes on. Otherwise a candidate whose log is too short could keep
      // restarting the timer of the only node that can win.
      if (this.role === "leader") this.#becomeFollower();
      else this.role = "follower";
    }
    if (message.type === "RequestVote") this.#answerCandidate(from, message);
    else if (message.type === "AppendEntries") this.#acceptEntries(from, message);
    else if (message.term === this.term) this.#receiveReply(from, message);
    return true;
  }

  // ---- Elections ----

  #startElection(): void {
    this.role = "candidate";
    this.term++;
    this.votedFor = this.#context.id;
    this.#votes.clear();
    this.#votes.add(this.#context.id);
    this.#save();
    this.#resetElectionTimer();
    const { term, log: { length: lastLogIndex } } = this;
    const lastLogTerm = this.#termAt(lastLogIndex);
    for (const peer of this.#context.peers) {
      this.#send(peer, { type: "RequestVote", term, lastLogIndex, lastLogTerm });
    }
  }

  #answerCandidate(from: NodeId, { term, lastLogIndex, lastLogTerm }: RequestVote): void {
    const ownTerm = this.#termAt(this.log.length);
    const isUpToDate = lastLogTerm > ownTerm ||
      (lastLogTerm === ownTerm && lastLogIndex >= this.log.length);
    const voteGranted = term === this.term && isUpToDate && [null, from].includes(this.votedFor);
    if (voteGranted) {
      this.votedFor = from;
      this.#save();
      this.#resetElectionTimer();
    }
    this.#send(from, { type: "RequestVoteReply", term: this.term, voteGranted });
  }

  #receiveReply(from: NodeId, message: Message): void {
    if (message.type === "RequestVoteReply" && message.voteGranted && this.role === "candidate") {
      this.#votes.add(from);
      if (this.#isMajority(this.#votes.size)) this.#becomeLeader();
    } else if (message.type === "AppendEntriesReply" && this.role === "leader") {
      this.#updateMatchIndex(from, message);
    }
  }

  #becomeLeader(): void {
    this.role = "leader";
    this.#context.clearTimer(ELECTION_TIMER);
    for (const peer of this.#context.peers) {
      this.#nextIndex.set(peer, this.log.length + 1);
      this.#matchIndex.set(peer, 0);
    }
    this.append(null);
  }

  // ---- The log ----

  #sendAppends(): void {
    this.#context.setTimer(HEARTBEAT_TIMER, HEARTBEAT_INTERVAL_MS);
    for (const peer of this.#context.peers) this.#sendAppend(peer);
  }

  #sendAppend(peer: NodeId): void {
    const { term, log, commitIndex: leaderCommit } = this;
    const prevLogIndex = this.#nextIndex.get(peer)! - 1;
    const prevLogTerm = this.#termAt(prevLogIndex);
    const entries = log.slice(prevLogIndex, prevLogIndex + this.#batchLengthMax);
    this.#send(peer, {
      type: "AppendEntries",
      term,
      prevLogIndex,
      prevLogTerm,
      entries,
      leaderCommit,
    });
  }

  #acceptEntries(from: NodeId, message: AppendEntries): void {
    const { prevLogIndex, entries } = message;
    let matchIndex = this.log.length;
    let success = false;
    if (message.term === this.term) {
      this.#becomeFollower();
      success = prevLogIndex <= this.log.length &&
        this.#termAt(prevLogIndex) === message.prevLogTerm;
      if (success) {
        matchIndex = prevLogIndex + entries.length;
        this.#storeEntries(prevLogIndex, entries);
      }
    }
    this.#send(from, { type: "AppendEntriesReply", term: this.term, success, matchIndex });
    if (success) this.#commitUpTo(Math.min(message.leaderCommit, matchIndex));
  }

  #storeEntries(prevLogIndex: number, entries: readonly Entry[]): void {
    const isNew = (entry: Entry, place: number) =>
      this.#termAt(prevLogIndex + place + 1) !== entry.term;
    const firstNewPlace = entries.findIndex(isNew);
    if (firstNewPlace < 0) return;
    this.log.length = prevLogIndex + firstNewPlace;
    for (const entry of entries.slice(firstNewPlace)) this.log.push(entry);
    this.#save();
  }

  #updateMatchIndex(from: NodeId, { success, matchIndex }: AppendEntriesReply): void {
    const nextIndex = this.#nextIndex.get(from)!;
    if (!success) {
      this.#nextIndex.set(from, Math.max(1, Math.min(nextIndex - 1, matchIndex + 1)));
      return this.#sendAppend(from);
    }
    const oldMatchIndex = this.#matchIndex.get(from)!;
    const newMatchIndex = Math.max(oldMatchIndex, matchIndex);
    this.#matchIndex.set(from, newMatchIndex);
    this.#nextIndex.set(from, newMatchIndex + 1);
    const isFarBehind = this.log.length - newMatchIndex > this.#batchLengthMax;
    if (isFarBehind && newMatchIndex > oldMatchIndex) this.#sendAppend(from);
    const copies = [...this.#matchIndex.values()].filter((index) => index >= newMatchIndex).length +
      1;
    if (this.#isMajority(copies) && this.#termAt(newMatchIndex) === this.term) {
      this.#commitUpTo(newMatchIndex);
    }
  }

  #commitUpTo(index: number): void {
    while (this.commitIndex < index) {
      const { command, term } = this.log[this.commitIndex++];
      if (command !== null) this.#context.apply(this.commitIndex, shortenCommand(command));
      this.apply(copyData(command), term);
    }
  }

  // ---- Elections and log ----

  #becomeFollower(): void {
    this.role = "follower";
    this.#context.clearTimer(HEARTBEAT_TIMER);
    this.#resetElectionTimer();
  }

  #resetElectionTimer(): void {
    this.#context.setTimer(ELECTION_TIMER, ELECTION_TIMEOUT_MS * (1 + this.#context.random()));
  }

  #save(): void {
    const { term, votedFor } = this;
    const log = this.log.slice(this.#pageCount * PAGE_LENGTH);
    if (this.commitIndex >= (this.#pageCount + 1) * PAGE_LENGTH) {
      this.#context.save(`Raft page ${this.#pageCount++}`, log.splice(0, PAGE_LENGTH));
    }
    const pageCount = this.#pageCount;
    this.#context.save("Raft", { term, votedFor, log, ...pageCount > 0 && { pageCount } });
  }

  #send(to: NodeId, message: Message): void {
    this.#context.send(to, message);
  }

  #isMajority(count: number): boolean {
    return 2 * count > this.#context.peers.length + 1;
  }

  /** Returns the term of the entry at this index, or 0 if there is none. */
  #termAt(index: number): number {
    return this.log[index - 1]?.term ?? 0;
  }
}

/** Shortens a command for traces: `{ op: "add", key: "likes" }` becomes "add likes". */
function shortenCommand(command: Data): Data {
  const values = Object.values(Object(command));
  const isSimple = typeof command === "object" && values.every((value) => Object(value) !== value);
  return isSimple ? values.join(" ") : command;
}

/** Returns the message of Raft that an observation shows a node sending, if any. */
export function readSentMessage(observation: Observation): Message | undefined {
  if (observation.kind !== "send" || !belongsToRaft(observation.message)) return undefined;
  return observation.message as Message;
}

/** Returns whether a message or a timer's name belongs to Raft. */
export function belongsToRaft(data: Data): boolean {
  return typeof data === "string"
    ? data.startsWith("raft:")
    : MESSAGE_TYPES.includes(Object(data).type);
}
