import type { Fault } from "../../declared_world.ts";
import type { Random } from "../../world/random.ts";
import type { CrashChooser, PendingEvent, World } from "../../world/world.ts";
import { drawByMagnitude, type FaultMix, SHORT_OUTAGE_MS_MAX } from "./fault_mix.ts";
import { drawDurationNearConstant, type ProgramConstants } from "./program_constants.ts";

/** The links of a partition, from each node of `from` to each node of `to`. */
interface Links {
  readonly from: readonly number[];
  readonly to: readonly number[];
}

/** The faults that stop a node or cut it off for a while. */
export const OUTAGES: readonly Fault[] = ["crash", "partition", "pause"];
const OUTAGES_AND_JUMPS = [...OUTAGES, "clock jump" as const];

const CLOCK_JUMP_MS_MAX = 3_600_000;
/** Number of steps after a fault in which the victim of the run is likely to get another one. */
const BURST_STEPS = 8;

/** Crashes and pauses nodes, cuts links and sets clocks in a run of the swarm. */
export class Outages {
  readonly #world: World;
  readonly #mix: FaultMix;
  readonly #random: Random;
  readonly #constants: ProgramConstants;
  /** The faults of the mix that happen between two handlers. */
  readonly #kinds: readonly Fault[];
  readonly #plannedHeals: PendingEvent[] = [];
  #count = 0;
  #lastStep = -Infinity;
  /** End of the long partition. The healing of another one would end it early. */
  #noPartitionsUntilMs = 0;

  constructor(world: World, mix: FaultMix, random: Random, constants: ProgramConstants) {
    this.#world = world;
    this.#mix = mix;
    this.#random = random;
    this.#constants = constants;
    this.#kinds = OUTAGES_AND_JUMPS.filter((kind) => mix.faults.has(kind));
  }

  /**
   * Decides whether the next handler of a node crashes, and returns after how many effects.
   * `weight`, from 0 to 1, says how unusual the handler is.
   */
  drawTorn(node: number, weight: number): number | undefined {
    const { faults, victim = node } = this.#mix;
    if (!faults.has("torn crash") || !this.#isDue(victim === node ? weight : weight / 4)) return;
    const effectsMax = this.#random.chance(0.8) ? 3 : 4 + 2 * this.#world.nodes.length;
    return this.#random.between(0, effectsMax);
  }

  /** Plans the restart of a node that has crashed inside a handler. */
  planRestart(node: number): void {
    this.#world.plan("restart", node, this.#drawDurationMs());
  }

  /** May cause a short fault, most often at the node that has just acted. */
  maybeBegin(actingNode: number, weight: number): void {
    if (this.#kinds.length === 0 || !this.#isDue(weight)) return;
    const kind = this.#random.pick(this.#kinds);
    if (kind === "partition" && this.#world.nowMs < this.#noPartitionsUntilMs) return;
    this.#begin(kind, this.#drawNode(actingNode), this.#drawDurationMs());
  }

  /** A node may restart, and then hears nothing until its timers have fired. */
  deafen(node: number, faults: readonly Fault[]): void {
    const world = this.#world;
    if (!faults.includes("partition") || world.nowMs < this.#noPartitionsUntilMs) return;
    if (faults.includes("crash") && this.#random.chance(0.5)) {
      world.crash(node, faults.includes("power failure"));
      world.restart(node);
    }
    if (world.isOver) return;
    const from = [...world.nodes.keys()].filter((other) => other !== node);
    const forMs = Math.min(world.findLastTimerMs(node) + 1, SHORT_OUTAGE_MS_MAX);
    world.cut(from, [node]);
    this.#plannedHeals.push(world.plan("heal", node, forMs, { from, to: [node] }));
  }

  /** Begins the run's long outage. */
  beginLong(kind: Fault, actingNode: number, forMs: number): void {
    const node = this.#drawNode(actingNode);
    if (kind === "pause" && this.#random.chance(0.4)) return this.pauseAll(forMs);
    if (kind !== "partition") return this.#begin(kind, node, forMs);
    for (const heal of this.#plannedHeals.filter(({ isGone }) => !isGone)) this.end(heal);
    this.#noPartitionsUntilMs = this.#world.nowMs + forMs;
    this.#begin(kind, node, forMs);
  }

  /** Pauses all nodes. That takes no steps, however long it lasts. */
  pauseAll(forMs: number): void {
    this.#world.nodes.forEach((_, node) => this.#begin("pause", node, forMs));
  }

  /** Allows as many short faults again as at the start of the run. */
  renew(): void {
    this.#count = 0;
  }

  /** Performs a planned restart, resume or heal. A restart may end in another crash. */
  end(planned: PendingEvent, recoveryCrashes?: CrashChooser): void {
    const world = this.#world;
    const { kind, node } = planned;
    planned.isGone = true;
    if (kind === "restart" && !world.isRunning(node)) {
      world.restart(node, this.#mix.faults.has("torn crash") ? recoveryCrashes : undefined);
      if (!world.isRunning(node)) this.planRestart(node);
    } else if (kind === "resume" && world.states[node].isPaused) world.resume(node);
    else if (kind === "heal") {
      const { from, to } = planned.payload as Links;
      world.heal(from, to);
    }
  }

  #isDue(weight: number): boolean {
    const { outageChance, outagesMax, victim } = this.#mix;
    if (this.#count >= outagesMax) return false;
    const { step } = this.#world;
    const isInBurst = victim !== undefined && step - this.#lastStep < BURST_STEPS;
    if (!this.#random.chance(isInBurst ? 0.2 : outageChance * weight)) return false;
    this.#count++;
    this.#lastStep = step;
    return true;
  }

  #drawNode(actingNode: number): number {
    const { victim } = this.#mix;
    if (victim !== undefined && this.#random.chance(0.8)) return victim;
    const anyNode = this.#random.between(0, this.#world.nodes.length - 1);
    return this.#random.chance(0.5) ? actingNode : anyNode;
  }

  #drawDurationMs(): number {
    const random = this.#random;
    if (random.chance(0.2)) return random.between(0, 10);
    const nearConstantMs = random.chance(0.25)
      ? drawDurationNearConstant(this.#constants, random, [10, SHORT_OUTAGE_MS_MAX])
      : undefined;
    return nearConstantMs ?? random.between(10, this.#mix.outageMsMax);
  }

  #begin(kind: Fault, node: number, forMs: number): void {
    const world = this.#world;
    if (kind === "partition") return this.#partition(node, forMs);
    if (!world.isRunning(node)) return;
    if (kind === "crash") {
      world.crash(node, this.#mix.faults.has("power failure"));
      world.plan("restart", node, forMs);
    } else if (kind === "clock jump") {
      const byMs = drawByMagnitude(this.#random, 50, CLOCK_JUMP_MS_MAX);
      world.skew(node, this.#random.chance(0.5) ? byMs : -byMs);
    } else if (!world.states[node].isPaused) {
      world.pause(node);
      world.plan("resume", node, forMs);
    }
  }

  /** Cuts a node, or a group with it, off from one or all of the others, in one or both ways. */
  #partition(node: number, forMs: number): void {
    const world = this.#world;
    const random = this.#random;
    const others = random.shuffle([...world.nodes.keys()].filter((other) => other !== node));
    if (others.length === 0) return;
    const companionCount = random.chance(0.6) ? 0 : random.between(0, others.length - 1);
    const side = [node, ...others.splice(0, companionCount)];
    const otherSide = random.chance(0.2) ? others.slice(0, 1) : others;
    const directions: Links[] = [{ from: side, to: otherSide }, { from: otherSide, to: side }];
    for (const links of random.chance(0.3) ? [random.pick(directions)] : directions) {
      world.cut(links.from, links.to);
      this.#plannedHeals.push(world.plan("heal", node, forMs, links));
    }
  }
}
