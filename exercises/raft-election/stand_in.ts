import { type Context, copyData, type Data, type Node, type NodeId } from "@/engine/mod.ts";
import { RAFT_TIMING } from "@/engine/raft/mod.ts";

/** Creates a node from the learner's program. */
export type SpawnNode = (context: Context) => Node;

export interface SentMessage {
  readonly to: NodeId;
  readonly message: Data;
}

/** Maximum number of handlers in one wait: enough for a timer that fires every millisecond. */
const HANDLERS_MAX = 1_000;

/**
 * Knows which stand-in of a peer is running. They share one instance of the program, whose `Date`
 * reads the clock of just one context.
 */
export interface Stage {
  running?: StandIn;
}

interface Wakeup {
  readonly atMs: number;
  readonly run: () => void;
}

/**
 * A node of the learner's program that runs outside the cluster, with its own clock and disk. It
 * shows a scripted peer what the program would send in its place. No check sees it.
 */
export class StandIn {
  readonly #node: Node;
  /** Timers by name, and the node's messages to itself by a key of their own. */
  readonly #wakeups = new Map<string | symbol, Wakeup>();
  readonly #outbox: SentMessage[] = [];
  readonly #stage: Stage;
  #nowMs = 0;
  #skippedMs = 0;

  constructor(cluster: Pick<Context, "id" | "peers" | "random">, spawn: SpawnNode, stage: Stage) {
    this.#stage = stage;
    stage.running = this;
    this.#node = spawn(this.#createContext(cluster));
    this.#node.onStart?.();
  }

  /** Moves the node's clock forward, but not its timers. */
  skip(ms: number): void {
    this.#skippedMs += ms;
  }

  /** Delivers a message, and returns what the node sends in the time for an answer. */
  receive(from: NodeId, message: Data): SentMessage[] {
    this.#stage.running = this;
    // What the node has sent at its start is no answer.
    this.#outbox.length = 0;
    this.#node.onMessage?.(from, copyData(message) as never);
    return this.wait(RAFT_TIMING.answerMsMax);
  }

  /** Runs the node until it sends something, for at most `forMs`, and returns what it has sent. */
  wait(forMs: number): SentMessage[] {
    this.#stage.running = this;
    const untilMs = this.#nowMs + forMs;
    for (let count = 0; count < HANDLERS_MAX && this.#outbox.length === 0; count++) {
      const [next] = [...this.#wakeups].sort(([, one], [, other]) => one.atMs - other.atMs);
      if (next === undefined || next[1].atMs > untilMs) break;
      const [key, { atMs, run }] = next;
      this.#wakeups.delete(key);
      this.#nowMs = atMs;
      run();
    }
    return this.#outbox.splice(0);
  }

  #createContext({ id, peers, random }: Pick<Context, "id" | "peers" | "random">): Context {
    const disk = new Map<string, Data>();
    const save = (key: string, value: Data): void => void disk.set(key, copyData(value));
    const ignore = (): void => {};
    return Object.freeze<Context>({
      id,
      peers: Object.freeze(peers),
      random,
      now: () => this.#stage.running!.#readClock(),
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

  #readClock(): number {
    return this.#nowMs + this.#skippedMs;
  }

  #schedule(key: string | symbol, delayMs: number, run: () => void): void {
    this.#wakeups.set(key, { atMs: this.#nowMs + Math.ceil(delayMs), run });
  }
}
