/** The name of a node: `n1` is the server, and all others are frontends. */
export type NodeId = string;

/** A client's request to a frontend for `count` ids in a row. */
export interface Command {
  readonly id: string;
  readonly body: { readonly count: number };
}

/** Everything that a node can use. */
export interface Context {
  readonly id: NodeId;
  send(to: NodeId, message: unknown): void;
  /** Answers the command with this id. */
  reply(id: string, first: number): void;
  /** Writes a value to disk. It survives every crash. */
  save(key: string, value: unknown): void;
  /** Returns the last value that was saved under the key, or undefined. */
  load(key: string): unknown;
  /**
   * Calls `onTimer(name)` after `delayMs`. Setting a timer with the same name
   * again replaces it. A crash removes all timers.
   */
  setTimer(name: string, delayMs: number): void;
  clearTimer(name: string): void;
}

/** The methods of your server. `Message` is the type that it receives. */
export interface ServerNode<Message> {
  /** Called at the start, and after each crash. */
  onStart?(): void;
  onMessage(from: NodeId, message: Message): void;
}

/** The methods of your frontend. `Message` is the type that it receives. */
export interface FrontendNode<Message> {
  onCommand(command: Command): void;
  onMessage(from: NodeId, message: Message): void;
  onTimer?(name: string): void;
}
