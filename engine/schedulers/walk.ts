import type { Command, NodeId } from "../types.ts";
import type { FaultProfile } from "../world/fault_profile.ts";
import { Random } from "../world/random.ts";
import type { CrashChooser, PendingEvent, World } from "../world/world.ts";
import { createRecoveryCrashes } from "./recovery_crashes.ts";

/** A client's command during a walk. Default for `node`: a random running node. */
export interface PlannedCommand {
  readonly atMs: number;
  /** True if `atMs` counts from the end of all faults. Used to check progress. */
  readonly isAfterHealing?: boolean;
  readonly node?: NodeId;
  readonly command: Command;
}

export interface WalkOptions {
  readonly seed: number;
  /**
   * Maximum number of steps with faults. Steps in which a timer does nothing but set timers hardly
   * count: see `IDLE_STEPS_PER_STEP`.
   */
  readonly stepsMax: number;
  /** Maximum duration of the part with faults, in virtual time. */
  readonly forMs?: number;
  readonly commands?: readonly PlannedCommand[];
  /** Duration of the part without faults, in which monitors can check progress. Default: 0. */
  readonly settleMs?: number;
}

/**
 * Number of idle steps that are not counted for each step of `stepsMax`. In an idle step, a timer
 * does nothing but set timers.
 */
const IDLE_STEPS_PER_STEP = 4;

/** Maximum number of effects before a crash inside a handler. */
const EFFECTS_BEFORE_CRASH_MAX = 3;

/**
 * Runs a seeded random walk. Events happen in order of virtual time, as in a real network, with the
 * world's faults in between. Then, if `settleMs` is set, all faults end and the cluster runs
 * fairly, so that monitors can check progress. The same world options and walk options give the
 * same run on every machine.
 */
export function walk(world: World, options: WalkOptions): void {
  new Walk(world, options).run();
  world.finish();
}

class Walk {
  readonly #world: World;
  readonly #options: WalkOptions;
  readonly #random: Random;
  readonly #faults: FaultProfile;
  /**
   * Probability of any fault in one step. A single draw for all of them keeps steps without faults
   * cheap.
   */
  readonly #faultChance: number;
  readonly #recoveryCrashes: CrashChooser | undefined;

  constructor(world: World, options: WalkOptions) {
    this.#world = world;
    this.#options = options;
    this.#random = new Random(options.seed, "walk");
    this.#faults = world.faults;
    const { crashRate, partitionRate, pauseRate, clockJumpRate } = world.faults;
    this.#faultChance = (crashRate + partitionRate + pauseRate + clockJumpRate) / 1_000;
    if (world.faults.torn > 0) this.#recoveryCrashes = createRecoveryCrashes(options.seed);
    for (const planned of options.commands ?? []) {
      if (!planned.isAfterHealing) this.#planCommand(planned);
    }
  }

  run(): void {
    const world = this.#world;
    const { stepsMax, forMs = Infinity, settleMs = 0 } = this.#options;
    const idleMax = IDLE_STEPS_PER_STEP * stepsMax;
    let { idleSteps } = world;
    while (!world.isOver && world.step - Math.min(world.idleSteps, idleMax) < stepsMax) {
      // Cause no faults after idle steps. Otherwise, programs that poll their clocks would get more
      // of them.
      const wasIdle = world.idleSteps > idleSteps;
      idleSteps = world.idleSteps;
      if (!wasIdle && this.#random.chance(this.#faultChance)) this.#causeFault();
      const next = world.queue.peek();
      if (next === undefined || next.atMs > forMs) break;
      world.queue.pop();
      if (next.isGone) continue;
      world.advanceTo(next.atMs);
      this.#processEvent(next);
    }
    if (settleMs > 0 && !world.isOver) this.#settle(settleMs);
  }

  /**
   * Ends all faults. For `settleMs` afterwards, everything that is due happens in order of time.
   * Clients' remaining commands arrive in between, as actions of their own.
   */
  #settle(settleMs: number): void {
    const world = this.#world;
    const untilMs = world.nowMs + settleMs;
    for (const planned of this.#options.commands ?? []) {
      // `World.planEvent` counts from the current time, which is the end of the faults.
      if (planned.isAfterHealing) this.#planCommand(planned);
    }
    const commands = world.queue.items
      .filter((item) => item.kind === "command" && !item.isGone && item.atMs <= untilMs)
      .sort((one, other) => one.atMs - other.atMs || one.order - other.order);
    for (const pending of commands) {
      if (world.isOver) return;
      pending.isGone = true;
      world.settle(Math.max(0, pending.atMs - world.nowMs));
      const node = pending.node < 0
        ? this.#random.between(0, world.nodes.length - 1)
        : pending.node;
      if (!world.isOver) world.command(node, pending.payload as Command);
    }
    if (!world.isOver) world.settle(untilMs - world.nowMs);
  }

  #planCommand(planned: PlannedCommand): void {
    const node = planned.node === undefined ? -1 : this.#world.indexOf(planned.node);
    this.#world.plan("command", node, planned.atMs, planned.command);
  }

  #processEvent(pending: PendingEvent): void {
    switch (pending.kind) {
      case "message":
        return this.#processMessage(pending);
      case "timer":
        if (this.#world.states[pending.node].isPaused) this.#postpone(pending);
        else this.#runHandler(pending.node, (torn) => this.#world.fire(pending, torn));
        return;
      case "command":
        return this.#processCommand(pending);
      case "restart":
        if (!this.#world.isRunning(pending.node)) this.#restart(pending.node);
        return;
      case "resume":
        if (this.#world.states[pending.node].isPaused) this.#world.resume(pending.node);
        return;
      case "heal": {
        const { from, to } = pending.payload as { from: number[]; to: number[] };
        return this.#world.heal(from, to);
      }
    }
  }

  #processMessage(message: PendingEvent): void {
    const world = this.#world;
    const link = world.faultsOn(message.from, message.node);
    if (world.isCut(message.from, message.node)) {
      if (this.#random.chance(this.#faults.held)) this.#postpone(message);
      else world.drop(message);
    } else if (!world.isRunning(message.node) || this.#random.chance(link.loss)) {
      world.drop(message);
    } else if (world.states[message.node].isPaused) this.#postpone(message);
    else {
      if (this.#random.chance(link.duplication)) world.duplicate(message);
      this.#runHandler(message.node, (torn) => world.deliver(message, torn));
    }
  }

  #processCommand(pending: PendingEvent): void {
    const world = this.#world;
    let node = pending.node;
    if (node < 0) {
      const running = world.nodes.map((_, index) => index).filter((index) => this.#canAct(index));
      if (running.length === 0) return this.#postpone(pending);
      node = this.#random.pick(running);
    }
    if (!this.#canAct(node)) return this.#postpone(pending);
    this.#runHandler(node, (torn) => world.command(node, pending.payload as Command, torn));
  }

  #canAct(node: number): boolean {
    return this.#world.isRunning(node) && !this.#world.states[node].isPaused;
  }

  /** Puts an item back into the queue, to try again a little later. */
  #postpone(pending: PendingEvent): void {
    pending.atMs = this.#world.nowMs + this.#random.between(5, 50);
    this.#world.queue.push(pending);
  }

  /** Runs a handler, sometimes with a crash between two of its effects. */
  #runHandler(node: number, handle: (torn?: number) => void): void {
    const { crashRate, torn } = this.#faults;
    if (!this.#random.chance((crashRate * torn) / 1_000) || this.#isDownMaxReached()) {
      return handle();
    }
    handle(this.#random.between(0, EFFECTS_BEFORE_CRASH_MAX));
    this.#planRestart(node);
  }

  #restart(node: number): void {
    this.#world.restart(node, this.#recoveryCrashes);
    if (!this.#world.isRunning(node)) this.#planRestart(node);
  }

  #planRestart(node: number): void {
    this.#world.plan("restart", node, this.#random.between(...this.#faults.downMs));
  }

  #causeFault(): void {
    const { crashRate, partitionRate, pauseRate, clockJumpRate } = this.#faults;
    const total = crashRate + partitionRate + pauseRate + clockJumpRate;
    let point = this.#random.unit() * total;
    if ((point -= crashRate) < 0) this.#crash();
    else if ((point -= partitionRate) < 0) this.#partition();
    else if ((point -= pauseRate) < 0) this.#pause();
    else this.#jumpClock();
  }

  #crash(): void {
    const node = this.#pickRunning();
    if (node === undefined || this.#isDownMaxReached()) return;
    this.#world.crash(node, this.#random.chance(this.#faults.powerFailure));
    this.#planRestart(node);
  }

  #pause(): void {
    const node = this.#pickRunning();
    if (node === undefined) return;
    this.#world.pause(node);
    this.#world.plan("resume", node, this.#random.between(...this.#faults.pauseMs));
  }

  #jumpClock(): void {
    const node = this.#pickRunning();
    if (node === undefined) return;
    this.#world.skew(node, this.#random.between(...this.#faults.clockJumpMs));
  }

  #partition(): void {
    const world = this.#world;
    const random = this.#random;
    const shuffled = random.shuffle(world.nodes.map((_, index) => index));
    if (shuffled.length < 2) return;
    const isPartial = random.chance(this.#faults.partial);
    const size = isPartial ? 1 : random.between(1, shuffled.length - 1);
    const side = shuffled.slice(0, size);
    const otherSide = isPartial ? [shuffled[1]] : shuffled.slice(size);
    const healAfterMs = random.between(...this.#faults.partitionMs);
    world.cut(side, otherSide);
    world.plan("heal", 0, healAfterMs, { from: side, to: otherSide });
    if (random.chance(this.#faults.oneWay)) return;
    world.cut(otherSide, side);
    world.plan("heal", 0, healAfterMs, { from: otherSide, to: side });
  }

  #pickRunning(): number | undefined {
    const running = this.#world.nodes.map((_, index) => index).filter((index) =>
      this.#canAct(index)
    );
    return running.length === 0 ? undefined : this.#random.pick(running);
  }

  #isDownMaxReached(): boolean {
    const down = this.#world.states.filter((state) => !state.process.isRunning).length;
    return down >= this.#faults.downMax;
  }
}
