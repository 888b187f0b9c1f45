// Written by the command `check`, from the description in exercise.ts.

/** The name of a node: `n1`, `n2`, ... */
export type NodeId = string;

/** What a client asks a node to do. */
export type Request =
  // Answer: "ok"
  | { readonly op: "add"; readonly amount: number }
  // Answer: number
  | { readonly op: "read" };

export type Answer = "ok" | number;

/** A client's request. It is sent once, to one node, and its id is unique. */
export interface Command {
  readonly id: string;
  readonly body: Request;
}

/** Everything that a node can use. */
export interface Context {
  readonly id: NodeId;
  /** The other nodes, always in the same order. */
  readonly peers: readonly NodeId[];
  /** Sends a copy of plain data to a node, which may be this one. */
  send(to: NodeId, message: unknown): void;
  /** Answers the command with this id, now or in a later handler. */
  reply(id: string, answer: Answer): void;
  /** Starts a timer, or restarts the one with this name. It fires once. */
  setTimer(name: string, delayMs: number): void;
  /** Stops a timer. */
  clearTimer(name: string): void;
  /** Returns the time on this node's clock, in milliseconds. */
  now(): number;
  /** Returns a random number from 0 up to, but not including, 1. */
  random(): number;
  /** Writes a value to disk. A crash loses all else, including timers. */
  save(key: string, value: unknown): void;
  /** Returns the last value that was saved under the key, if any. */
  load(key: string): unknown;
}

/**
 * The methods of your class `Counter`, whose constructor gets the context.
 * `Message` is the type of the messages that you send.
 */
export interface CounterNode<Message> {
  /** Called at the start, and after each crash. */
  onStart?(): void;
  onCommand(command: Command): void;
  onMessage(from: NodeId, message: Message): void;
  onTimer?(name: string): void;
}
