import { setImmediate } from "node:timers";
import type { Context, Data, NodeId } from "@/engine/types.ts";
import { copyData } from "@/engine/world/copy_data.ts";
import type { Endpoint } from "../endpoint.ts";
import { CLIENT, type Layer, NODES, type Packet } from "../protocol.ts";
import type { Disk } from "./disk.ts";

/** Longest delay that `setTimeout` knows. It would fire a longer one at once. */
const DELAY_MS_MAX = 2 ** 31 - 1;

/** The methods of a context that use the disk. */
export type Storage = Pick<Context, "load" | "save" | "write" | "sync">;

interface Timer {
  /** Undefined until the end of the turn that has set the timer. */
  timeout?: ReturnType<typeof setTimeout>;
}

export interface HostOptions {
  readonly id: NodeId;
  readonly disk: Pick<Disk, "read" | "write" | "flush">;
  readonly endpoint: Pick<Endpoint, "send">;
  /** Called if a handler or the disk throws. Must end the process. */
  readonly onError: (error: unknown) => void;
}

/**
 * Gives a node's programs what the simulator gives them, but real: network, timers and disk.
 *
 * A turn consists of all events that are ready at once. Its messages are held back until one fsync
 * has made all its saves durable (group commit). With an fsync for each save, clients would retry
 * faster than the disk can follow.
 */
export class Host {
  readonly #options: HostOptions;
  readonly #heldPackets = new Map<string, Packet[]>();
  readonly #deferred: (() => void)[] = [];
  readonly #timerStarts: (() => void)[] = [];
  #isInTurn = false;

  constructor(options: HostOptions) {
    this.#options = options;
  }

  /** Runs an event's handler in the current turn. */
  handle(handler: () => void): void {
    this.#guard(() => {
      handler();
      // The loop also sees the tasks that these tasks defer.
      for (const task of this.#deferred) task();
      this.#deferred.length = 0;
      if (!this.#isInTurn) setImmediate(() => this.#guard(() => this.#endTurn()));
      this.#isInTurn = true;
    });
  }

  /** Runs a task as soon as the current handler has returned. */
  defer(task: () => void): void {
    this.#deferred.push(task);
  }

  createContext(layer: Layer, onTimer: (name: string) => void): Context {
    const { id } = this.#options;
    return {
      id,
      peers: Object.freeze(NODES.filter((node) => node !== id)),
      now: () => performance.timeOrigin + performance.now(),
      random: () => Math.random(),
      send: (to, message) => {
        if (!NODES.includes(to)) throw new TypeError(`There is no node ${String(to)}`);
        this.#hold(to, { kind: layer, from: id, message: copyData(message, "message") });
      },
      reply: (commandId, value) =>
        this.#hold(CLIENT, { kind: "reply", from: id, id: commandId, value: copyData(value) }),
      ...this.#createTimers(onTimer),
      ...this.createStorage(),
      // Only the simulator's monitors and traces use these two.
      apply() {},
      note() {},
    };
  }

  /**
   * Returns access to the disk, with a cache of its own. Writes stay in this process until a `sync`
   * or `save`, so a kill loses them as a power failure would.
   */
  createStorage(): Storage {
    const { disk } = this.#options;
    const cache = new Map<string, Data>();
    const write: Storage["write"] = (key, value) => void cache.set(key, copyData(value));
    const sync = () => {
      for (const [key, value] of cache) disk.write(key, value);
      cache.clear();
    };
    return {
      load: (key) => copyData(cache.has(key) ? cache.get(key) : disk.read(key)),
      save(key, value) {
        write(key, value);
        sync();
      },
      write,
      sync,
    };
  }

  /**
   * A timer starts when its turn's messages leave. Saving takes no time in the simulator, so a slow
   * disk must not use up a candidate's election timeout before anyone has been asked to vote.
   */
  #createTimers(onTimer: (name: string) => void): Pick<Context, "setTimer" | "clearTimer"> {
    const timers = new Map<string, Timer>();
    const clearTimer = (name: string) => {
      clearTimeout(timers.get(name)?.timeout);
      timers.delete(name);
    };
    const setTimer = (name: string, delayMs: number) => {
      clearTimer(name);
      const timer: Timer = {};
      timers.set(name, timer);
      const fire = () => {
        if (timers.get(name) !== timer) return;
        timers.delete(name);
        this.handle(() => onTimer(name));
      };
      this.#timerStarts.push(() => {
        if (timers.get(name) !== timer) return;
        // Messages that have arrived during a long turn go first: they may be heartbeats.
        timer.timeout = setTimeout(() => setImmediate(fire), Math.min(delayMs, DELAY_MS_MAX));
      });
    };
    return { setTimer, clearTimer };
  }

  #hold(to: string, packet: Packet): void {
    if (!this.#heldPackets.has(to)) this.#heldPackets.set(to, []);
    this.#heldPackets.get(to)!.push(packet);
  }

  #endTurn(): void {
    this.#isInTurn = false;
    this.#options.disk.flush();
    for (const [to, packets] of this.#heldPackets) this.#options.endpoint.send(to, packets);
    this.#heldPackets.clear();
    for (const start of this.#timerStarts.splice(0)) start();
  }

  #guard(body: () => void): void {
    try {
      body();
    } catch (error) {
      this.#options.onError(error);
    }
  }
}
