/** The name of a node, such as `n1` or `n11`. The numbers may have gaps. */
export type NodeId = string;

/**
 * The number of one attempt to get a value chosen: a whole number from 1 to
 * `Number.MAX_SAFE_INTEGER`. Only one node ever sends `Prepare` or `Accept`
 * with it.
 */
export type Ballot = number;

/** A ballot, and the value that its proposer asked the acceptors to accept. */
export interface Proposal {
  readonly ballot: Ballot;
  readonly value: string;
}

/** A proposer asks the acceptors to accept no lower ballot from now on. */
export interface PrepareMessage {
  readonly type: "Prepare";
  readonly ballot: Ballot;
}

/** An acceptor promises to accept no lower ballot from now on. */
export interface PromiseMessage {
  readonly type: "Promise";
  /** The ballot of the `Prepare`. */
  readonly ballot: Ballot;
  /** The highest proposal that the acceptor has accepted, or null if none. */
  readonly accepted: Proposal | null;
}

/** A proposer asks the acceptors to accept a value. */
export interface AcceptMessage {
  readonly type: "Accept";
  readonly ballot: Ballot;
  readonly value: string;
}

/** An acceptor has accepted a ballot's value. */
export interface AcceptedMessage {
  readonly type: "Accepted";
  /** The ballot of the `Accept`. */
  readonly ballot: Ballot;
}

/**
 * An acceptor refuses a `Prepare` or an `Accept`. This message is optional, and
 * no check looks at it.
 */
export interface RejectMessage {
  readonly type: "Reject";
  /** The ballot that it refuses. */
  readonly ballot: Ballot;
  /** The higher ballot that it has promised. */
  readonly promised: Ballot;
}

export type Message =
  | PrepareMessage
  | PromiseMessage
  | AcceptMessage
  | AcceptedMessage
  | RejectMessage;

/** A client proposes a value, and wants to know which value is chosen. */
export interface Command {
  readonly id: string;
  readonly client: string;
  readonly body: { readonly value: string };
}

/**
 * Everything that a node can use. What you send, save or note is copied
 * immediately. It may be any plain data: numbers, strings, booleans, bigints,
 * null, undefined, and arrays, objects, Maps and Sets of these.
 *
 * To send messages of your own, or add fields, name their types:
 * `Context<{ type: "Chosen"; value: string }>`.
 */
export interface Context<OwnMessage = never> {
  readonly id: NodeId;
  /** The other nodes, always in the same order. This node is not among them. */
  readonly peers: readonly NodeId[];
  /**
   * Sends a message. The network may lose, delay, duplicate or reorder it, even
   * if a node sends it to itself.
   */
  send(to: NodeId, message: Message | OwnMessage): void;
  /** Tells the client of the command with this id which value is chosen. */
  reply(id: string, value: string): void;
  /** Writes a value to disk. It survives every crash. */
  save(key: string, value: unknown): void;
  /**
   * Returns a copy of the last value that was saved under the key, or
   * undefined.
   */
  load(key: string): unknown;
  /**
   * Calls `onTimer(name)` after `delayMs`. Setting a timer with the same name
   * again replaces it. A crash removes all timers.
   */
  setTimer(name: string, delayMs: number): void;
  clearTimer(name: string): void;
  /**
   * Returns the time on this node's clock, in milliseconds. The clocks of two
   * nodes may be minutes apart.
   */
  now(): number;
  /**
   * Returns a random number from 0 up to, but not including, 1. Math.random
   * draws from the same numbers.
   */
  random(): number;
  /** Adds a line to the trace, for you to read. */
  note(label: string, data?: unknown): void;
}

/**
 * Your file exports a class of this type named `PaxosNode`. Every start and
 * restart creates a new instance, since a crash loses all its fields.
 */
export interface PaxosNodeClass<OwnMessage = never> {
  new (context: Context<OwnMessage>): {
    onStart?(): void;
    onCommand(command: Command): void;
    onMessage(from: NodeId, message: Message | OwnMessage): void;
    onTimer?(name: string): void;
  };
}
