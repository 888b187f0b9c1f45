import type { Context, Data, Effect, Node, NodeId } from "../types.ts";
import { copyData } from "./copy_data.ts";
import { markAsDataLimit } from "./data_limit.ts";
import type { Random } from "./random.ts";

/** Maximum number of effects of one handler. More indicates an endless loop. */
export const EFFECTS_PER_HANDLER_MAX = 2_000;
/** Maximum delay of a timer, about 12 days. */
export const TIMER_DELAY_MS_MAX = 1_000_000_000;

/** Clock and random numbers that a process can use while a handler runs. */
export interface HandlerEnvironment {
  /** Time of the process's own clock. */
  localNowMs: number;
  random: Pick<Random, "unit">;
}

/**
 * One node of a cluster: the program's object, its disk, and the effects that the running handler
 * has requested so far. The world decides which of these effects happen, since a crash may come
 * between any two.
 */
export class Process {
  node: Node | undefined;
  isRunning = false;
  readonly context: Context;
  /** Clock and random numbers for the running handler. */
  readonly environment: HandlerEnvironment;
  /**
   * Effects requested by the running handler, in order. The world clears the list after each
   * handler.
   */
  effects: Effect[] = [];
  /** Data that survives a power failure. */
  durable = new Map<string, Data>();
  /** Data written since the last sync. It survives a crash, but not a power failure. */
  unsynced = new Map<string, Data>();

  constructor(
    readonly id: NodeId,
    readonly nodes: readonly NodeId[],
    random: Pick<Random, "unit">,
  ) {
    this.environment = { localNowMs: 0, random };
    const peers = Object.freeze(nodes.filter((other) => other !== id));
    this.context = createContext(this, id, peers);
  }

  /**
   * Returns the value that the program reads for a key, including values written by the current
   * handler.
   */
  read(key: string): Data {
    for (let index = this.effects.length - 1; index >= 0; index--) {
      const effect = this.effects[index];
      if ((effect.kind === "save" || effect.kind === "write") && effect.key === key) {
        return effect.value;
      }
    }
    return this.unsynced.has(key) ? this.unsynced.get(key) : this.durable.get(key);
  }

  /** Applies a disk effect. */
  applyToDisk(effect: Effect): void {
    const { kind } = effect;
    if (kind === "write") this.unsynced.set(effect.key, effect.value);
    else if (kind === "save") {
      this.flush();
      this.durable.set(effect.key, effect.value);
    } else if (kind === "sync") this.flush();
  }

  /** Stops the program. Its memory is lost; synced data stays on disk. */
  crash(losesUnsynced: boolean): void {
    this.node = undefined;
    this.isRunning = false;
    this.effects = [];
    if (losesUnsynced) this.unsynced.clear();
  }

  /** Makes all earlier writes durable. */
  private flush(): void {
    if (this.unsynced.size === 0) return;
    for (const [key, value] of this.unsynced) this.durable.set(key, value);
    this.unsynced.clear();
  }
}

/**
 * Creates the context that the program gets. Its functions belong to one node and are frozen: a
 * shared object could carry data from one node to another, or across a crash. They are bound to
 * their process, so that `const { send } = context` works.
 */
function createContext(process: Process, id: NodeId, peers: readonly NodeId[]): Context {
  const request = (effect: Effect) => addEffect(process.effects, effect);
  return freezeWithMethods({
    id,
    peers,
    now: () => process.environment.localNowMs,
    random: () => process.environment.random.unit(),
    send(to, message) {
      if (!process.nodes.includes(to)) {
        const nodes = process.nodes.join(", ");
        throw new TypeError(`Cannot send to ${describeArgument(to)}: the nodes are ${nodes}`);
      }
      request({ kind: "send", to, message: copyData(message, "message") });
    },
    setTimer(name, delayMs) {
      requireName("A timer's name", name);
      requireDelay(name, delayMs);
      request({ kind: "setTimer", name, delayMs: Math.ceil(delayMs) });
    },
    clearTimer(name) {
      requireName("A timer's name", name);
      request({ kind: "clearTimer", name });
    },
    save(key, value) {
      requireName("A key", key);
      request({ kind: "save", key, value: copyData(value, "value") });
    },
    write(key, value) {
      requireName("A key", key);
      request({ kind: "write", key, value: copyData(value, "value") });
    },
    sync: () => request({ kind: "sync" }),
    load(key) {
      requireName("A key", key);
      return copyData(process.read(key));
    },
    apply(index, command) {
      requireIndex(index);
      request({ kind: "apply", index, command: copyData(command, "command") });
    },
    reply(id, result) {
      requireName("A command's id", id);
      request({ kind: "reply", id, result: copyData(result, "result") });
    },
    note(label, data) {
      requireName("A note's label", label);
      request({ kind: "note", label, data: copyData(data, "data") });
    },
  });
}

function freezeWithMethods(context: Context): Context {
  for (const part of Object.values(context)) if (typeof part === "function") Object.freeze(part);
  return Object.freeze(context);
}

function addEffect(effects: Effect[], effect: Effect): void {
  if (effects.length >= EFFECTS_PER_HANDLER_MAX) {
    const message = `one handler may send, save and set at most ${EFFECTS_PER_HANDLER_MAX} things`;
    throw markAsDataLimit(new RangeError(message));
  }
  effects.push(effect);
}

function requireDelay(name: string, delayMs: unknown): void {
  if (typeof delayMs === "number" && delayMs >= 0 && delayMs <= TIMER_DELAY_MS_MAX) return;
  throw new RangeError(
    `Cannot set timer "${name}" to ${describeArgument(delayMs)} ms: ` +
      `expected a number from 0 to ${TIMER_DELAY_MS_MAX}`,
  );
}

function requireIndex(index: number): void {
  if (Number.isSafeInteger(index) && index >= 1) return;
  throw new RangeError(
    `Cannot apply at ${describeArgument(index)}: the first argument must be a whole number from 1`,
  );
}

function requireName(what: string, name: unknown): void {
  if (typeof name !== "string") {
    throw new TypeError(`${what} is a string, not ${describeArgument(name)}`);
  }
}

/** Describes a value in a few words, without running any code of the program. */
function describeArgument(value: unknown): string {
  if (typeof value === "string") return JSON.stringify(value.slice(0, 40));
  if (Array.isArray(value)) return "an array";
  if (typeof value === "object" && value !== null) return "an object";
  return typeof value === "function" ? "a function" : String(value);
}
