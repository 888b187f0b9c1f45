import type { DeclaredWorld } from "../../declared_world.ts";
import type { PendingEvent } from "../../world/pending_event.ts";
import type { Random } from "../../world/random.ts";
import type { World } from "../../world/world.ts";
import { HoldingNetwork } from "../holding_network.ts";
import { DrawnQuorums } from "./drawn_quorums.ts";
import { drawByMagnitude, type FaultMix } from "./fault_mix.ts";
import { findFault, type MessageFault, type Stream } from "./message_faults.ts";

/** Maximum number of held messages if the network may lose the others. */
const HELD_MAX = 200;
/** Maximum number of old messages that wait for a restart of their receiver, or for the end. */
const LATE_MAX = 12;

/** Decides what happens to each message in a run of the swarm. */
export class HostileNetwork extends HoldingNetwork {
  readonly #mix: FaultMix;
  readonly #mayLose: boolean;
  readonly #mayDelay: boolean;
  /** By link and shape of the messages. */
  readonly #streams = new Map<number, Stream>();
  readonly #quorums: DrawnQuorums | undefined;
  #postponedCount = 0;
  #longFaults: readonly MessageFault[] = [];
  #longFaultsUntilMs = 0;
  /** Copies of repeated messages, which must not be repeated in turn. */
  readonly #copies = new Set<PendingEvent>();

  constructor(world: World, { faults }: DeclaredWorld, mix: FaultMix, random: Random) {
    super(world, random, LATE_MAX);
    this.#mix = mix;
    this.#quorums = mix.quorums > 0 ? new DrawnQuorums(this, mix) : undefined;
    this.#mayLose = faults.includes("loss");
    this.#mayDelay = faults.includes("delay");
  }

  /**
   * Takes a message that is due, and returns true if it arrives now. Otherwise the message is lost,
   * or will be due again.
   */
  admit(message: PendingEvent, shape: number): boolean {
    const { world } = this;
    const wasPostponed = message.atMs !== message.dueMs;
    if (wasPostponed) this.#postponedCount--;
    if (world.isCut(message.from, message.node) || !world.isRunning(message.node)) {
      const isHeld = this.waiting.length < HELD_MAX && this.random.chance(this.#mix.held);
      if (isHeld || !this.#mayLose) this.block(message);
      else world.drop(message);
      return false;
    }
    if (world.states[message.node].isPaused) {
      if (this.waiting.length < HELD_MAX || !this.#mayLose) this.block(message);
      else world.drop(message);
      return false;
    }
    return wasPostponed || !(this.#disturbStream(message, shape) || this.#disturb(message));
  }

  /** Keeps a message or a timer until an outage ends. */
  block(event: PendingEvent): void {
    this.waiting.push(event);
  }

  /** Loses or holds all messages of one shape for a while, if the world allows that. */
  blockShape(shape: number, forMs: number): void {
    if (!this.#mayDelay && !this.#mayLose) return;
    const fate = this.#mix.held > 0 || !this.#mayLose ? "held" : "lost";
    this.beginLongFaults([{ shape, fate }], forMs);
  }

  /** Begins faults that the world must allow. They replace those of an earlier call. */
  beginLongFaults(faults: readonly MessageFault[], forMs: number): void {
    this.#longFaults = faults;
    this.#longFaultsUntilMs = this.world.nowMs + forMs;
  }

  /** Lets blocked events try again. Call it when an outage has ended. */
  unblock(): void {
    const spreadMs = this.random.pick([0, 30]);
    for (const event of this.waiting.splice(0)) {
      this.#postpone(event, this.random.between(0, spreadMs));
    }
  }

  /** Lets the late messages to one node, or to all, arrive soon. Returns whether there were any. */
  releaseLate(node?: number): boolean {
    const released = this.takeLate(node);
    for (const message of released) this.#postpone(message, this.random.between(0, 20));
    return released.length > 0;
  }

  /** Treats a message like the others of its stream. Returns true if it does not arrive now. */
  #disturbStream(message: PendingEvent, shape: number): boolean {
    const { fate, untilMs } = this.#findStream(message, shape);
    if (fate === "delivered") return false;
    const isFull = this.#postponedCount >= HELD_MAX;
    if (fate === "repeated") return !isFull && this.#repeat(message, untilMs);
    if (fate === "held" && !isFull) this.#postpone(message, untilMs - this.world.nowMs);
    else if (this.#mayLose) this.world.drop(message);
    else return false;
    return true;
  }

  /** Lets a copy arrive in a message's place, and the message itself at any time until `untilMs`. */
  #repeat(message: PendingEvent, untilMs: number): boolean {
    if (this.#copies.delete(message)) return false;
    this.#copies.add(this.world.duplicate(message));
    if (this.#mayDelay) this.#postpone(message, this.random.between(0, untilMs - this.world.nowMs));
    return this.#mayDelay;
  }

  #findStream(message: PendingEvent, shape: number): Stream {
    const { from, node } = message;
    const { nowMs } = this.world;
    const { badStreams, faults, outageMsMax } = this.#mix;
    const untilMs = this.#longFaultsUntilMs;
    const fault = nowMs < untilMs ? findFault(this.#longFaults, message, shape) : undefined;
    if (fault !== undefined) return { fate: fault.fate, untilMs };
    const outsider = this.#quorums?.findStream(message);
    if (outsider !== undefined || badStreams === 0) return outsider ?? UNDISTURBED;
    const key = (Math.imul(shape, 256) + 16 * from + node) | 0;
    const known = this.#streams.get(key);
    if (known !== undefined && nowMs < known.untilMs) return known;
    const { random } = this;
    const isLost = faults.has("loss") && (!faults.has("delay") || random.chance(0.5));
    const stream: Stream = {
      fate: random.chance(badStreams) ? (isLost ? "lost" : "held") : "delivered",
      untilMs: nowMs + drawByMagnitude(random, 25, outageMsMax),
    };
    this.#streams.set(key, stream);
    return stream;
  }

  /** Loses, duplicates or delays a single message. Returns true if it does not arrive now. */
  #disturb(message: PendingEvent): boolean {
    const { random } = this;
    const { loss, duplication, slow } = this.#mix;
    if (random.chance(loss)) {
      this.world.drop(message);
      return true;
    }
    const isDuplicated = random.chance(duplication);
    if (isDuplicated) this.world.duplicate(message);
    if (!random.chance(isDuplicated && this.#mayDelay ? 0.6 : slow)) return false;
    const delayed = random.chance(isDuplicated ? 0.6 : 0.1) ? this.keepLate(message) : message;
    if (delayed) this.#postpone(delayed, drawByMagnitude(random, 5, this.#mix.slowMsMax));
    return true;
  }

  #postpone(event: PendingEvent, byMs: number): void {
    event.atMs = Math.max(this.world.nowMs + byMs, event.dueMs + 1);
    if (event.kind === "message") this.#postponedCount++;
    this.world.queue.push(event);
  }
}

const UNDISTURBED: Stream = { fate: "delivered", untilMs: Infinity };
