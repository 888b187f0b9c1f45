/** The name of a node: `n1`, `n2`, ... */
export type NodeId = string;

/** An entry of the log. In this exercise, only its term matters. */
export interface Entry {
  readonly term: number;
  readonly command: unknown;
}

/** A candidate asks for a vote. */
export interface RequestVote {
  type: "RequestVote";
  /** The candidate's term. */
  term: number;
  candidateId: NodeId;
  /**
   * Index of the last entry in the candidate's log. Indices start at 1; 0 means
   * that the log is empty.
   */
  lastLogIndex: number;
  /** Term of that entry; 0 if the log is empty. */
  lastLogTerm: number;
}

export interface RequestVoteReply {
  type: "RequestVoteReply";
  /**
   * The voter's current term. If it grants its vote, this is at least the
   * candidate's term.
   */
  term: number;
  voteGranted: boolean;
}

/**
 * A leader's heartbeat, sent regularly to every other node. In this exercise,
 * it has no entries.
 */
export interface AppendEntries {
  type: "AppendEntries";
  term: number;
  leaderId: NodeId;
  /**
   * Index of the last entry in the leader's log, which does not grow in this
   * exercise.
   */
  prevLogIndex: number;
  prevLogTerm: number;
  entries: Entry[];
  /** Always 0 in this exercise. */
  leaderCommit: number;
}

export interface AppendEntriesReply {
  type: "AppendEntriesReply";
  term: number;
  /** False if the leader's term is older than this node's. */
  success: boolean;
}

/**
 * The messages of figure 2 of the Raft paper. You may add fields, and send
 * messages of other types, such as a pre-vote. Your nodes receive them like all
 * others, and no check looks at them. From the next exercise on, a node must
 * also understand requests that lack your fields.
 */
export type Message = RequestVote | RequestVoteReply | AppendEntries | AppendEntriesReply;

/**
 * Everything that a node can use. What you send, save or note is copied
 * immediately. It may be any plain data: numbers, strings, booleans, bigints,
 * null, undefined, and arrays, objects, Maps and Sets of these. A class
 * instance arrives as a plain object with its fields. Functions, symbols,
 * errors and typed arrays are rejected: the exception says where in the message
 * they are.
 */
export interface Context {
  readonly id: NodeId;
  /**
   * The other nodes, always in the same order. A cluster has 1 to 7 nodes in
   * total.
   */
  readonly peers: readonly NodeId[];
  /**
   * Returns the time on this node's clock, in milliseconds. The clock starts at
   * an arbitrary time, runs too fast or too slow, and may jump.
   */
  now(): number;
  /**
   * Returns a random number from 0 up to, but not including, 1. Math.random
   * draws from the same numbers.
   */
  random(): number;
  /** Sends a message. The network may lose, delay, duplicate or reorder it. */
  send<const Sent>(to: NodeId, message: Complete<Sent>): void;
  /**
   * Calls `onTimer(name)` after `delayMs`. Setting a timer with the same name
   * again replaces it.
   */
  setTimer(name: string, delayMs: number): void;
  clearTimer(name: string): void;
  /**
   * Writes a value to disk. It survives every crash, like all values written
   * before.
   */
  save(key: string, value: unknown): void;
  /**
   * Writes a value to the disk's cache. A power failure loses it, unless `sync`
   * or `save` follows.
   */
  write(key: string, value: unknown): void;
  /** Makes all earlier writes durable. */
  sync(): void;
  /**
   * Returns the last value that was saved or written under the key, or
   * undefined. You know its type: `(context.load("term") as number | undefined)
   * ?? 0`.
   */
  load(key: string): unknown;
  /** Adds a line to the trace, for you to read. */
  note(label: string, data?: unknown): void;
}

/**
 * Your file exports a class of this type named `RaftNode`. Its constructor gets
 * the context and the node's log. Every start and restart creates a new
 * instance, since a crash loses all its fields.
 *
 * A crash can happen between any two calls of `context`. If you save a value
 * before you send a message, it is on disk by the time the message is sent.
 * What you save afterwards may be lost.
 */
export interface RaftNodeClass {
  new (context: Context, log: readonly Entry[]): {
    /** Called once after each start. */
    onStart?(): void;
    onMessage?(from: NodeId, message: Message): void;
    onTimer?(name: string): void;
  };
}

/**
 * Type of the messages that you can send. A message of one of the types above
 * must have all its fields. Messages of other types may contain anything.
 */
export type Complete<Sent> = unknown extends Sent ? Unfinished
  : Sent extends { readonly type: Message["type"] }
    ? Sent extends Fields<Sent["type"]> ? Sent : Fields<Sent["type"]>
  : Sent;

/**
 * Any data. Including `Message` here lets the editor suggest its fields while
 * you type.
 */
type Unfinished = Message | NonNullable<unknown> | null | undefined;

type MessageOf<Type> = Extract<Message, { readonly type: Type }>;

type Fields<Type> = {
  readonly [Field in keyof MessageOf<Type>]: Readonly<MessageOf<Type>[Field]>;
};
