import {
  type Context,
  copyData,
  type Data,
  type Exports,
  instantiateAgain,
  type Node,
  type NodeId,
  type Scenario,
} from "@/engine/mod.ts";
import { RAFT_TIMING } from "@/engine/raft/mod.ts";

/** The learner's program, and the exercise's way to create a node from it. */
export interface NodeSource {
  readonly program: Exports;
  readonly spawn: Scenario["spawn"];
}

export interface SentMessage {
  readonly to: NodeId;
  readonly message: Data;
}

type MessageFilter = (sent: SentMessage) => boolean;

/** Maximum number of handlers in one wait: enough for a timer that fires every millisecond. */
const HANDLERS_MAX = 1_000;

interface Wakeup {
  readonly atMs: number;
  readonly run: () => void;
}

/**
 * A node of the learner's program that runs outside the cluster, with its own variables, clock and
 * disk. It shows a scripted peer what the program would send in its place. No check sees it.
 */
export class StandIn {
  readonly #node: Node;
  /** Timers by name, and the node's messages to itself by a key of their own. */
  readonly #wakeups = new Map<string | symbol, Wakeup>();
  readonly #outbox: SentMessage[] = [];
  #nowMs = 0;
  #skippedMs = 0;

  constructor(cluster: Pick<Context, "id" | "peers" | "random">, source: NodeSource) {
    const program = instantiateAgain(source.program, cluster.random);
    this.#node = source.spawn(this.#createContext(cluster), program);
    this.#node.onStart?.();
  }

  /** Moves the node's clock forward, but not its timers. */
  skip(ms: number): void {
    this.#skippedMs += ms;
  }

  /** Delivers a message, and returns what the node sends in the time for an answer. */
  receive(from: NodeId, message: Data, isWanted?: MessageFilter): SentMessage[] {
    // What the node has sent at its start is no answer.
    this.#outbox.length = 0;
    this.#node.onMessage?.(from, copyData(message) as never);
    return this.wait(RAFT_TIMING.answerMsMax, isWanted);
  }

  /** Runs the node for at most `forMs`, until it sends wanted messages, and returns those. */
  wait(forMs: number, isWanted: MessageFilter = () => true): SentMessage[] {
    const untilMs = this.#nowMs + forMs;
    for (let count = 0; count < HANDLERS_MAX && !this.#outbox.some(isWanted); count++) {
      const [next] = [...this.#wakeups].sort(([, one], [, other]) => one.atMs - other.atMs);
      if (next === undefined || next[1].atMs > untilMs) break;
      const [key, { atMs, run }] = next;
      this.#wakeups.delete(key);
      this.#nowMs = atMs;
      run();
    }
    return this.#outbox.splice(0).filter(isWanted);
  }

  #createContext({ id, peers, random }: Pick<Context, "id" | "peers" | "random">): Context {
    const disk = new Map<string, Data>();
    const save = (key: string, value: Data): void => void disk.set(key, copyData(value));
    const ignore = (): void => {};
    return Object.freeze<Context>({
      id,
      peers: Object.freeze(peers),
      random,
      now: () => this.#nowMs + this.#skippedMs,
      send: (to, data) => {
        const message = copyData(data);
        if (to !== id) this.#outbox.push({ to, message });
        else this.#schedule(Symbol(), 0, () => this.#node.onMessage?.(id, message as never));
      },
      setTimer: (name, delayMs) => this.#schedule(name, delayMs, () => this.#node.onTimer?.(name)),
      clearTimer: (name) => void this.#wakeups.delete(name),
      save,
      write: save,
      load: (key) => copyData(disk.get(key)),
      sync: ignore,
      apply: ignore,
      reply: ignore,
      note: ignore,
    });
  }

  #schedule(key: string | symbol, delayMs: number, run: () => void): void {
    this.#wakeups.set(key, { atMs: this.#nowMs + Math.ceil(delayMs), run });
  }
}
