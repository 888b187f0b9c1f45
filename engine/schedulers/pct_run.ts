import type { Random } from "../world/random.ts";
import type { PendingEvent, World } from "../world/world.ts";
import type { PlannedCommand } from "./walk.ts";

/** Number of deliveries, for each node of the cluster, before a node's timers may fire again. */
export const DELIVERIES_PER_TIMER = 2;

/** Number of faults of each kind in each run, each on a random node or link. */
export interface PctFaults {
  /** A node crashes, possibly losing writes that were not synced, and restarts. */
  readonly crashes?: number;
  /** A link loses a message. */
  readonly drops?: number;
  /** A link duplicates a message. */
  readonly duplicates?: number;
}

/** Returns the number of different choices of faults that a run can draw. */
export function countFaultChoices(nodes: number, faults: PctFaults): number {
  const { crashes = 0, drops = 0, duplicates = 0 } = faults;
  return (2 * nodes) ** crashes * (nodes * (nodes - 1)) ** (drops + duplicates);
}

export interface PctRunOptions {
  readonly random: Random;
  readonly depth: number;
  readonly faults: PctFaults;
  /** Last step at which a priority may change. The steps of the changes are random. */
  readonly priorityChangeStepMax: number;
  readonly stepsMax: number;
  readonly settleMs: number;
  readonly commands: readonly PlannedCommand[];
}

/** Events that always happen in the same order, such as the messages of one link. */
interface Chain {
  readonly kind: "link" | "timers" | "commands" | "crash" | "drop" | "duplicate";
  /** The enabled chain with the highest priority runs next. */
  priority: number;
  /** Messages of a link, oldest first; `next` is the index of the first undelivered one. */
  readonly messages: PendingEvent[];
  next: number;
  /** Index of the node for timers and crashes, index of the link for link faults, otherwise -1. */
  readonly node: number;
  /** Number of deliveries in the whole run after which the node's timers may fire again. */
  firesAfterDeliveries: number;
  /**
   * Remaining steps of a fault: two for a crash (crash and restart), one for a lost or duplicated
   * message. 0 if the chain is not a fault.
   */
  eventsLeft: number;
  readonly losesUnsynced: boolean;
  /** True after the chain's first step. */
  hasMoved: boolean;
}

/** One run of a plan for probabilistic concurrency testing (PCT): see `planPct`. */
export class PctRun {
  readonly world: World;
  /** Number of steps so far. At the end of the run, it is k in the paper that `planPct` names. */
  steps = 0;
  readonly #options: PctRunOptions;
  readonly #chains: Chain[] = [];
  /** By link: the chain of its messages. */
  readonly #linkChains: (Chain | undefined)[] = [];
  readonly #commands: readonly PlannedCommand[];
  /** By step: the new priority of the chain that takes this step. It is below all others. */
  readonly #changePoints = new Map<number, number>();
  #deliveryCount = 0;
  /** Number of undelivered messages. */
  #undeliveredCount = 0;
  #commandsDone = 0;

  constructor(world: World, options: PctRunOptions) {
    this.world = world;
    this.#options = options;
    const { random, depth, priorityChangeStepMax: stepMax, commands } = options;
    for (let point = 1; point < depth; point++) {
      // Draw each step independently, so that the new priorities are in random order.
      this.#changePoints.set(random.between(1, Math.max(1, stepMax)), -point);
    }
    this.#commands = commands.filter(({ isAfterHealing }) => !isAfterHealing)
      .toSorted((one, other) => one.atMs - other.atMs);
    world.nodes.forEach((_, node) => this.#addChain("timers", node));
    if (this.#commands.length > 0) this.#addChain("commands", -1);
    this.#addFaults();
  }

  #addFaults(): void {
    const { random, faults: { crashes = 0, drops = 0, duplicates = 0 } } = this.#options;
    const last = this.world.nodes.length - 1;
    for (let crash = 0; crash < crashes; crash++) {
      const node = random.between(0, last);
      this.#addChain("crash", node, { eventsLeft: 2, losesUnsynced: random.chance(0.5) });
    }
    for (let fault = 0; last > 0 && fault < drops + duplicates; fault++) {
      const from = random.between(0, last);
      const to = (from + random.between(1, last)) % (last + 1);
      const kind = fault < drops ? "drop" : "duplicate";
      this.#addChain(kind, from * (last + 1) + to, { eventsLeft: 1 });
    }
  }

  /** Number of chains with at least one step: n in the paper that `planPct` names. */
  get chainCount(): number {
    return this.#chains.filter((chain) => chain.hasMoved).length;
  }

  run(): void {
    const { world } = this;
    const { stepsMax, settleMs } = this.#options;
    this.#collectMessages();
    while (!world.isOver && world.step < stepsMax) {
      const chain = this.#findHighestChain(false) ?? this.#findHighestChain(true);
      if (chain === undefined) break;
      this.#performNextEvent(chain);
      this.steps++;
      chain.hasMoved = true;
      chain.priority = this.#changePoints.get(this.steps) ?? chain.priority;
      this.#collectMessages();
    }
    if (settleMs > 0 && !world.isOver) this.#settle(settleMs);
    world.finish();
  }

  /**
   * Adds the messages that were sent since the last step to the chains of their links. Timers are
   * read directly from the nodes.
   */
  #collectMessages(): void {
    const { world } = this;
    for (let item = world.queue.pop(); item !== undefined; item = world.queue.pop()) {
      if (item.isGone || item.kind !== "message") continue;
      const linkIndex = item.from * world.nodes.length + item.node;
      const chain = this.#linkChains[linkIndex] ??= this.#addChain("link", -1);
      // Insert the message by time of sending. The queue returns messages in order of arrival.
      let index = chain.messages.push(item) - 1;
      for (; index > chain.next && chain.messages[index - 1].order > item.order; index--) {
        chain.messages[index] = chain.messages[index - 1];
      }
      chain.messages[index] = item;
      this.#undeliveredCount++;
    }
  }

  #addChain(
    kind: Chain["kind"],
    node: number,
    { eventsLeft = 0, losesUnsynced = false } = {},
  ): Chain {
    // Independent random priorities make every order of the chains equally likely.
    const priority = 1 + this.#options.random.unit();
    const chain: Chain = {
      kind,
      priority,
      messages: [],
      next: 0,
      node,
      firesAfterDeliveries: 0,
      eventsLeft,
      losesUnsynced,
      hasMoved: false,
    };
    this.#chains.push(chain);
    return chain;
  }

  /**
   * Returns the enabled chain with the highest priority. With `includesWaitingTimers`, timers that
   * should still wait count as enabled.
   */
  #findHighestChain(includesWaitingTimers: boolean): Chain | undefined {
    let highest: Chain | undefined;
    for (const chain of this.#chains) {
      if (highest !== undefined && chain.priority <= highest.priority) continue;
      if (this.#canMove(chain, includesWaitingTimers)) highest = chain;
    }
    return highest;
  }

  #canMove(chain: Chain, includesWaitingTimers: boolean): boolean {
    if (chain.kind === "link") return chain.next < chain.messages.length;
    if (chain.kind === "crash") return this.#canCrash(chain);
    if (chain.kind === "drop" || chain.kind === "duplicate") {
      const link = this.#linkChains[chain.node];
      return chain.eventsLeft > 0 && link !== undefined && link.next < link.messages.length;
    }
    if (chain.kind === "commands") {
      const nextCommand = this.#commands[this.#commandsDone];
      return nextCommand !== undefined &&
        (includesWaitingTimers || nextCommand.atMs <= this.world.nowMs);
    }
    const isDue = includesWaitingTimers || this.#undeliveredCount === 0 ||
      this.#deliveryCount >= chain.firesAfterDeliveries;
    return isDue && this.world.states[chain.node].timers.size > 0;
  }

  /** Returns whether the next step of a crash chain is possible: first a crash, then a restart. */
  #canCrash({ node, eventsLeft }: Chain): boolean {
    return eventsLeft > 0 && this.world.isRunning(node) === (eventsLeft === 2);
  }

  #performNextEvent(chain: Chain): void {
    if (chain.eventsLeft > 0) this.#applyFault(chain);
    else if (chain.kind === "link") this.#deliver(chain);
    else if (chain.kind === "timers") this.#fire(chain);
    else this.#sendCommand();
  }

  #applyFault(chain: Chain): void {
    const { world } = this;
    const isFirst = chain.eventsLeft-- === 2;
    if (chain.kind === "crash") {
      if (isFirst) world.crash(chain.node, chain.losesUnsynced);
      else world.restart(chain.node);
      return;
    }
    const link = this.#linkChains[chain.node]!;
    if (chain.kind === "duplicate") world.duplicate(link.messages[link.next]);
    else world.drop(this.#takeOldest(link));
  }

  #takeOldest(chain: Chain): PendingEvent {
    const message = chain.messages[chain.next++];
    if (chain.next > 64 && chain.next * 2 > chain.messages.length) {
      chain.messages.splice(0, chain.next);
      chain.next = 0;
    }
    this.#undeliveredCount--;
    return message;
  }

  #deliver(chain: Chain): void {
    const { world } = this;
    const message = this.#takeOldest(chain);
    this.#deliveryCount++;
    world.advanceTo(message.atMs);
    if (world.isRunning(message.node)) world.deliver(message);
    else world.drop(message);
  }

  #fire(chain: Chain): void {
    const { world } = this;
    let nextTimer: PendingEvent | undefined;
    for (const timer of world.states[chain.node].timers.values()) {
      const isSooner = nextTimer === undefined || timer.atMs < nextTimer.atMs ||
        (timer.atMs === nextTimer.atMs && timer.order < nextTimer.order);
      if (isSooner) nextTimer = timer;
    }
    chain.firesAfterDeliveries = this.#deliveryCount + DELIVERIES_PER_TIMER * world.nodes.length;
    world.advanceTo(nextTimer!.atMs);
    world.fire(nextTimer!);
  }

  #sendCommand(): void {
    const { node, command, atMs } = this.#commands[this.#commandsDone++];
    this.world.advanceTo(atMs);
    this.world.command(this.#pickNode(node), command);
  }

  #pickNode(id: string | undefined): number {
    return id === undefined
      ? this.#options.random.between(0, this.world.nodes.length - 1)
      : this.world.indexOf(id);
  }

  /**
   * Ends all faults. For `settleMs` afterwards, everything that is due happens in order of time.
   * Commands that are planned for this time arrive in between.
   */
  #settle(settleMs: number): void {
    const { world } = this;
    const startMs = world.nowMs;
    const commandsAfterHealing = this.#options.commands.filter(({ isAfterHealing }) =>
      isAfterHealing
    )
      .toSorted((one, other) => one.atMs - other.atMs);
    for (const { node, command, atMs } of commandsAfterHealing) {
      if (world.isOver || atMs > settleMs) break;
      world.settle(Math.max(0, startMs + atMs - world.nowMs));
      if (!world.isOver) world.command(this.#pickNode(node), command);
    }
    if (!world.isOver) world.settle(startMs + settleMs - world.nowMs);
  }
}
