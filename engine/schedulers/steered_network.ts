import type { Data, NodeId } from "../types.ts";
import type { PendingEvent } from "../world/world.ts";
import { deliverChosen, type MessageChoice } from "./deliver_chosen.ts";
import { HoldingNetwork } from "./holding_network.ts";

/** The probabilities of faults for a message that is due. Default: 0. */
export interface FaultShares {
  readonly lost?: number;
  /** The message waits for `deliverLate`. */
  readonly late?: number;
  /** The message arrives, and a copy waits for `deliverLate`. */
  readonly copied?: number;
  /** The receiver crashes inside its handler, and restarts at once. */
  readonly torn?: number;
}

/** A node's id or its index. */
type NodeKey = NodeId | number;

/** Maximum number of messages that wait at blocked links and paused nodes. Further ones are lost. */
const WAITING_MAX = 100;
/** A restarted node may send many messages. If each could cause a crash, they would never end. */
const TORN_MAX = 8;

/**
 * A network that a scenario's `walk` steers: see `docs/suites.md`. Its methods do nothing once the
 * run is over. A node that crashes must restart before the next event.
 */
export class SteeredNetwork extends HoldingNetwork {
  shares: FaultShares = {};
  /** Links, as `from>to` with indexes. */
  readonly #blocked = new Set<string>();
  /** Manual timers that have come due. */
  readonly #overdue: PendingEvent[] = [];
  #tornCount = 0;

  /** Handles events in order of time, for up to `forMs`. The clock stops at the last one. */
  run(forMs: number, isDone: () => boolean = () => false): void {
    const { world, world: { queue } } = this;
    const untilMs = world.nowMs + forMs;
    const hasStepsLeft = world.limitSteps();
    while (!world.isOver && (queue.peek()?.atMs ?? Infinity) <= untilMs && !isDone()) {
      if (!hasStepsLeft()) return;
      const event = queue.pop()!;
      if (!event.isGone && !this.late.has(event)) this.handle(event);
    }
  }

  /** Holds the messages on a one-way link until `unblock`. */
  block(from: NodeKey, to: NodeKey): void {
    this.#blocked.add(`${this.#indexOf(from)}>${this.#indexOf(to)}`);
  }

  /** Runs until more than `count` messages have been on a link, late ones aside. Then blocks it. */
  blockAfter(
    from: NodeKey,
    to: NodeKey,
    { count, withinMs }: { count: number; withinMs: number },
  ): void {
    const inFlight = this.world.messagesOn(this.#indexOf(from), this.#indexOf(to));
    const seen = new Set<PendingEvent>();
    this.run(withinMs, () => {
      for (const message of inFlight.values()) if (!this.late.has(message)) seen.add(message);
      return seen.size > count;
    });
    this.block(from, to);
  }

  /** Opens all links. The waiting messages arrive now, in any order, or late, or never. */
  unblock(fate: "arrive" | "late" | "lost"): void {
    this.#blocked.clear();
    for (const event of this.random.shuffle(this.waiting.splice(0))) {
      if (event.isGone || this.world.isOver) continue;
      if (fate === "arrive" || event.kind === "timer") this.handle(event);
      else if (fate === "late") this.holdBack(event);
      else this.world.drop(event);
    }
  }

  /** Makes a message late. If there are more than `lateMax`, one of them is lost. */
  holdBack(message: PendingEvent): void {
    const evicted = this.keepLate(message);
    if (evicted?.isGone === false && !this.world.isOver) this.world.drop(evicted);
  }

  /** Delivers a share of the late messages to one node, or to all, even over blocked links. */
  deliverLate(node?: NodeKey, share = 1): void {
    const late = this.takeLate(node === undefined ? node : this.#indexOf(node), share);
    for (const message of this.random.chance(0.5) ? late : this.random.shuffle(late)) {
      if (!this.canAct(message.node)) this.late.add(message);
      else if (!message.isGone) this.#deliver(message, this.sharesOf(message));
    }
  }

  /** Delivers the chosen messages from a node to a group, and back. Returns whether any came back. */
  exchange(node: number, group: readonly number[], isChosen: MessageChoice["isChosen"]): boolean {
    deliverChosen(this.world, { from: [node], to: group, isChosen });
    return deliverChosen(this.world, { from: group, to: [node], isChosen }).length > 0;
  }

  /** Sends a client's command to a node, unless that is paused. */
  command(node: NodeKey, body: Data, id = `c${this.world.step + 1}`): void {
    const command = { id, client: "client", body: body as never };
    if (this.canAct(node)) this.world.command(this.#indexOf(node), command);
  }

  /** Fires a node's timer, if it is set. Time passes until it is due. */
  fire(node: NodeKey, name: string): void {
    const timer = this.world.states[this.#indexOf(node)].timers.get(name);
    if (timer === undefined || !this.canAct(node)) return;
    this.world.advanceTo(timer.atMs);
    this.world.fire(timer);
  }

  /** Crashes a node, and starts it again at once. */
  restart(node: NodeKey): void {
    const { world } = this;
    const index = this.#indexOf(node);
    if (!world.isOver && world.isRunning(index)) world.crash(index, false);
    if (!world.isOver) world.restart(index);
  }

  /** Ends all faults, as `World.settle` does. Everything that was held back happens now. */
  settle(forMs: number): void {
    this.waiting.push(...this.#overdue.splice(0));
    this.returnAll();
    this.#blocked.clear();
    if (!this.world.isOver) this.world.settle(forMs);
  }

  protected canAct(node: NodeKey): boolean {
    return !this.world.isOver && !this.world.states[this.#indexOf(node)].isPaused;
  }

  /** Returns whether a timer fires only through `fire` and `settle`. */
  protected isManual(_timer: PendingEvent): boolean {
    return false;
  }

  protected sharesOf(_message: PendingEvent): FaultShares {
    return this.shares;
  }

  protected isBlocked({ from, node }: PendingEvent): boolean {
    return this.#blocked.size > 0 && this.#blocked.has(`${from}>${node}`);
  }

  /** Decides what happens to a message or a timer that is due. */
  protected handle(event: PendingEvent): void {
    const { world, random } = this;
    const isTimer = event.kind === "timer";
    if (isTimer && this.isManual(event)) this.#overdue.push(event);
    else if (this.isBlocked(event) || !this.canAct(event.node)) {
      if (isTimer || this.waiting.length < WAITING_MAX) this.waiting.push(event);
      else world.drop(event);
    } else if (isTimer) this.fire(event.node, event.name);
    else {
      const shares = this.sharesOf(event);
      if (random.chance(shares.lost ?? 0)) world.drop(event);
      else if (random.chance(shares.late ?? 0)) this.holdBack(event);
      else this.#deliver(event, shares);
    }
  }

  #deliver(message: PendingEvent, { copied = 0, torn = 0 }: FaultShares): void {
    const { world, random } = this;
    world.advanceTo(message.atMs);
    if (random.chance(copied)) this.holdBack(world.duplicate(message));
    if (this.#tornCount >= TORN_MAX || !random.chance(torn)) return world.deliver(message);
    this.#tornCount++;
    world.deliver(message, random.between(0, 3));
    this.restart(message.node);
  }

  #indexOf(node: NodeKey): number {
    return typeof node === "number" ? node : this.world.indexOf(node);
  }
}
