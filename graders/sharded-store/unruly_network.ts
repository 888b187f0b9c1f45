// hidden: truthlab-hidden-7f3a
import { digest, type PendingEvent, type Random, type World } from "@/engine/mod.ts";
import { CONTROLLER } from "@/exercises/sharded-store/controller.ts";

/** Shares of the messages and entries that suffer each fault. */
interface Shares {
  readonly lost: number;
  readonly held: number;
  /** Of these, one copy arrives and another is held. */
  readonly copied: number;
  /** These crash their group while it handles them. */
  readonly torn: number;
}

type Fate = "arrive" | "lost" | "held";

const NO_SHARES: Shares = { lost: 0, held: 0, copied: 0, torn: 0 };

/** Maximum number of held messages, and of messages that wait at blocked links. */
const KEPT_MAX = 100;

/**
 * Maximum number of crashes inside handlers. A new leader may send many messages, and if each could
 * cause another crash, they would multiply without end.
 */
const TORN_MAX = 8;

/**
 * Runs a world in order of time, and keeps messages and entries back for as long as its caller
 * likes. A stale handover does harm only several moves later, which the swarm rarely waits for.
 */
export class UnrulyNetwork {
  /** Number of messages and entries that groups have sent, and that have come due. */
  sentCount = 0;
  /** Number of these that met a blocked link. */
  blockedCount = 0;
  readonly #world: World;
  readonly #random: Random;
  #shares: Shares;
  #tornCount = 0;
  /** Neither these nor the waiting messages are in the world's queue. */
  readonly #held: PendingEvent[] = [];
  readonly #waiting: PendingEvent[] = [];
  /** Links that deliver nothing for now. A group's link to itself is its log. */
  readonly #blockedLinks = new Set<string>();
  /** Contents that were copied. Copies of retries would crowd out the others. */
  readonly #copied = new Set<number>();

  constructor(world: World, random: Random) {
    this.#world = world;
    this.#random = random;
    this.#shares = {
      lost: random.pick([0, 0, 0.1, 0.3]),
      held: random.pick([0, 0, 0.1, 0.3]),
      copied: random.pick([0, 0.3, 1]),
      torn: random.pick([0, 0, 0.03, 0.1]),
    };
  }

  /** Stops early once `sentCount` has grown by `messagesMax`. */
  runFor(forMs: number, messagesMax = Infinity): void {
    const sentCountMax = this.sentCount + messagesMax;
    const world = this.#world;
    const untilMs = world.nowMs + forMs;
    const hasStepsLeft = world.limitSteps();
    while (!world.isOver && (world.queue.peek()?.atMs ?? Infinity) <= untilMs && hasStepsLeft()) {
      if (this.sentCount >= sentCountMax) return;
      const event = world.queue.pop()!;
      if (event.isGone) continue;
      world.advanceTo(event.atMs);
      if (event.kind === "timer") world.fire(event);
      else this.#handle(event);
    }
    world.advanceTo(untilMs);
  }

  block(from: number, to: number): void {
    this.#blockedLinks.add(`${from}>${to}`);
  }

  /** Opens all links. The messages that waited there arrive, or are lost, or stay held. */
  unblock(fate = this.#random.pick<Fate>(["arrive", "arrive", "lost", "held"])): void {
    this.#blockedLinks.clear();
    for (const message of this.#waiting.splice(0)) {
      if (fate === "arrive") this.#requeue(message);
      else this.#keep(message, fate === "held" ? this.#held : undefined);
    }
  }

  /** Lets a share of the held messages arrive soon, in any order. */
  release(share: number): void {
    for (const message of this.#held.splice(0)) {
      if (this.#random.chance(share)) this.#requeue(message);
      else this.#held.push(message);
    }
  }

  /** Causes no more faults. The held messages stay held. */
  calmDown(): void {
    this.#shares = NO_SHARES;
    this.unblock();
  }

  #handle(message: PendingEvent): void {
    const world = this.#world;
    const random = this.#random;
    const isFromGroup = world.nodes[message.from] !== CONTROLLER;
    if (isFromGroup) this.sentCount++;
    if (this.#blockedLinks.has(`${message.from}>${message.node}`)) {
      if (isFromGroup) this.blockedCount++;
      return this.#keep(message, this.#waiting);
    }
    const { lost, held, copied, torn } = this.#shares;
    if (random.chance(lost)) return world.drop(message);
    if (random.chance(held)) return this.#keep(message, this.#held);
    if (random.chance(copied) && this.#isNew(message)) {
      world.duplicate(message);
      return this.#keep(message, this.#held);
    }
    if (this.#tornCount >= TORN_MAX || !random.chance(torn)) return world.deliver(message);
    this.#tornCount++;
    world.deliver(message, random.between(0, 3));
    if (!world.isOver) world.restart(message.node);
  }

  #isNew({ payload, node }: PendingEvent): boolean {
    const content = digest(payload) ^ node;
    const isNew = !this.#copied.has(content);
    this.#copied.add(content);
    return isNew;
  }

  /** Adds a message to a list. Without a list that has room, the message is lost. */
  #keep(message: PendingEvent, list: PendingEvent[] | undefined): void {
    if (list !== undefined && list.length < KEPT_MAX) list.push(message);
    else if (!this.#world.isOver) this.#world.drop(message);
  }

  #requeue(message: PendingEvent): void {
    message.atMs = this.#world.nowMs + this.#random.between(0, 10);
    this.#world.queue.push(message);
  }
}
