/** The name of a node: `n1`, `n2`, ... */
export type NodeId = string;

/**
 * Everything that a node can use. What you send, save, apply or note is copied
 * immediately. It may be any plain data: numbers, strings, booleans, bigints,
 * null, undefined, and arrays, objects, Maps and Sets of these. A class
 * instance arrives as a plain object with its fields. Functions, symbols,
 * errors and typed arrays are rejected: the exception says where in the message
 * they are.
 */
export interface Context {
  readonly id: NodeId;
  /** The other nodes, always in the same order. */
  readonly peers: readonly NodeId[];
  /**
   * Returns the time on this node's clock, in milliseconds. The clock starts at
   * an arbitrary time.
   */
  now(): number;
  /** Returns a random number from 0 up to, but not including, 1. */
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
   * Returns a copy of the last value that was saved or written under the key,
   * or undefined. You know its type: `(context.load("term") as number |
   * undefined) ?? 0`.
   */
  load(key: string): unknown;
  /**
   * Applies a committed command to the state machine. The state machine is kept
   * in memory, so it is empty after a restart. Indices start at 1.
   */
  apply(index: number, command: unknown): void;
  /** Answers a client's command. `id` is the command's id. */
  reply(id: string, result: Reply): void;
  /** Adds a line to the trace, for you to read. */
  note(label: string, data?: unknown): void;
}

/**
 * A client's command. Only the state machine needs to understand its `body`.
 */
export interface Command {
  /** Unique. A client sends each command only once. */
  readonly id: string;
  readonly client: string;
  readonly body: unknown;
}

/**
 * The answer to a client's command. `ok: true` means that the command is
 * committed, and that this node has applied it. Any other answer promises
 * nothing: the command may still be applied later.
 */
export interface Reply {
  readonly ok: boolean;
  /** The node that the client should ask instead. Optional. */
  readonly leader?: NodeId | null;
}

/**
 * An entry of the log. `command` is either the client's complete command or
 * only its `body`. An entry without a command, such as the first one of a new
 * leader, has `null`.
 */
export interface Entry {
  readonly term: number;
  readonly command: unknown;
}

/**
 * The messages of figure 2 of the Raft paper. Indices start at 1; index 0 means
 * the position before the first entry, and its term is 0. You may add fields,
 * and message types of your own.
 */
export interface RequestVote {
  type: "RequestVote";
  term: number;
  candidateId: NodeId;
  lastLogIndex: number;
  lastLogTerm: number;
}

export interface RequestVoteReply {
  type: "RequestVoteReply";
  term: number;
  voteGranted: boolean;
}

export interface AppendEntries {
  type: "AppendEntries";
  term: number;
  leaderId: NodeId;
  prevLogIndex: number;
  prevLogTerm: number;
  /** Empty if the leader has no entries to send. */
  entries: readonly Entry[];
  leaderCommit: number;
}

export interface AppendEntriesReply {
  type: "AppendEntriesReply";
  term: number;
  success: boolean;
  /**
   * You may add fields. For example, a leader may need to know which message
   * this reply answers. In the paper, the leader remembers what it has sent.
   */
  // deno-lint-ignore no-explicit-any
  [hint: string]: any;
}

export type Message = RequestVote | RequestVoteReply | AppendEntries | AppendEntriesReply;

/**
 * Type of the messages that you can send. A message of one of the types above
 * must have all its fields. Messages of other types may contain anything.
 */
export type Complete<Sent> = unknown extends Sent ? Unfinished
  : Sent extends { readonly type: Message["type"] }
    ? Sent extends MessageOf<Sent["type"]> ? Sent : MessageOf<Sent["type"]>
  : Sent;

/**
 * Any data. Including `Message` here lets the editor suggest its fields while
 * you type.
 */
type Unfinished = Message | NonNullable<unknown> | null | undefined;

type MessageOf<Type> = Extract<Message, { readonly type: Type }>;

/**
 * Your file exports a class named `RaftNode` with these methods. Its
 * constructor gets the context. Your calls of `context` take effect in order,
 * and a crash can happen between any two.
 */
export interface RaftProgram {
  /** Called once after every start and restart, on a new instance. */
  onStart(): void;
  onMessage(from: NodeId, message: Message): void;
  onTimer(name: string): void;
  onCommand(command: Command): void;
}

/** The constructor gets an empty log if it requires a second argument. */
export interface RaftNodeClass {
  new (context: Context, log: Entry[]): Partial<RaftProgram>;
}
