import { OUTAGE_MS_MAX } from "../declared_world.ts";
import type { Ending } from "../suite.ts";
import { isStandIn } from "../with_stand_ins.ts";
import type { Random } from "../world/random.ts";
import type { SentCommand, World } from "../world/world.ts";
import { runFor } from "./script/events.ts";
import type { AddressedCommand, CommandSource } from "./swarm/clients.ts";

/** Time between two looks at the cluster. */
const SLICE_MS = 100;
/** Number of commands that a cluster may need to show that it works. A stale leader loses the first. */
const PROBES_MAX = 3;
const PROBE_MS = 500;
/** Maximum time for which the others look for a new leader, and the time for its first command. */
const CUT_OFF_MS_MAX = 1_000;
const NEW_REIGN_MS = 100;

/** The last part of one run, in which the cluster must show that it still works. */
export class Closing {
  readonly #world: World;
  readonly #ending: Ending;
  readonly #commands: CommandSource;

  constructor(world: World, ending: Ending, commands: CommandSource) {
    this.#world = world;
    this.#ending = ending;
    this.#commands = commands;
  }

  /** Cuts the power of all nodes, cuts the leader off, or does neither. The world must allow it. */
  addLastFault(random: Random): void {
    const { world: declared, isHard } = this.#ending;
    if (declared === undefined || !isHard) return;
    const { faults, outageMsMax = OUTAGE_MS_MAX } = declared;
    const fault = random.pick(["none", "crash", "partition"] as const);
    if (fault === "none" || !faults.includes(fault)) return;
    if (fault === "crash") this.#cutPower(faults.includes("power failure"));
    else if (faults.includes("loss") && outageMsMax >= CUT_OFF_MS_MAX + NEW_REIGN_MS) {
      this.#cutLeaderOff();
    }
  }

  /**
   * Ends the faults, and returns true as soon as the cluster has served a new command. That saves most
   * of a recovery, which is mostly idle heartbeats. It proves nothing if it returns false.
   */
  servesSoon(): boolean {
    const commands = this.#commands;
    const isReady = (): boolean =>
      commands.hasLeaders ? commands.findLeader() !== undefined : commands.backlog === 0;
    for (let count = 0; count < PROBES_MAX; count++) {
      if (!this.#settleUntil(isReady, this.#ending.recoveryMs / PROBES_MAX)) return false;
      const id = this.#sendNext();
      if (id === undefined) return false;
      const isServed = (): boolean => commands.isAnswered(id) && commands.backlog === 0;
      if (this.#settleUntil(isServed, PROBE_MS)) return true;
    }
    return false;
  }

  /**
   * Ends the faults, gives the cluster all of its time to recover, sends new commands, and gives those
   * their time. Adds only what the run still lacks.
   */
  recover(): void {
    const world = this.#world;
    const { recoveryMs, commandMs } = this.#ending;
    const calmFromMs = world.currentCalm?.startMs ?? world.nowMs;
    const late = this.findLateCommand();
    if (late !== undefined) return this.#settleTo(late.timeMs + (commandMs ?? 0));
    this.#settleTo(Math.max(calmFromMs, world.commands.at(-1)?.timeMs ?? 0) + recoveryMs);
    if (commandMs === undefined || world.isOver) return;
    const { step } = world;
    for (const next of this.#commands.takeAfterRecovery(this.#room)) this.#send(next);
    if (world.step > step) this.#settleTo(world.nowMs + commandMs);
  }

  /** Returns the last command that the run has sent after the time for its recovery. */
  findLateCommand(): SentCommand | undefined {
    const { commands, currentCalm } = this.#world;
    const recoveredMs = (currentCalm?.startMs ?? Infinity) + this.#ending.recoveryMs;
    return commands.findLast(({ timeMs }) => timeMs >= recoveredMs);
  }

  #cutPower(losesUnsynced: boolean): void {
    const world = this.#world;
    for (const node of world.nodes.keys()) {
      if (!world.isOver && world.isRunning(node)) world.crash(node, losesUnsynced);
    }
  }

  /** If the clients know of no leaders, the node that has sent the most stands in for one. */
  #cutLeaderOff(): void {
    const world = this.#world;
    const commands = this.#commands;
    const nodes = [...world.nodes.keys()];
    const busiest = nodes.reduce((one, other) =>
      world.countSent(other) > world.countSent(one) ? other : one
    );
    const findLeader = () => commands.hasLeaders ? commands.findLeader() : busiest;
    if (nodes.length < 3 || !this.#settleUntil(() => findLeader() !== undefined, CUT_OFF_MS_MAX)) {
      return;
    }
    const leader = findLeader()!;
    const others = nodes.filter((node) => node !== leader);
    world.cut([leader], others);
    world.cut(others, [leader]);
    for (let ms = 0; ms < CUT_OFF_MS_MAX && (findLeader() ?? leader) === leader; ms += SLICE_MS) {
      runFor(world, SLICE_MS);
    }
    if (this.#sendNext() !== undefined) runFor(world, NEW_REIGN_MS);
  }

  /** Returns the command's id. Leaves room for the commands of `recover`. */
  #sendNext(): string | undefined {
    const commands = this.#commands;
    const hasRoom = !this.#world.isOver && this.#room > 2 * this.#world.nodes.length;
    const next = hasRoom ? commands.take(commands.findLeader()) : undefined;
    if (next !== undefined) this.#send(next);
    return next?.command.id;
  }

  #send({ node, command }: AddressedCommand): void {
    const world = this.#world;
    if (!world.isOver && !isStandIn(world, node)) world.command(node, command);
  }

  /** Number of further commands that the world allows. */
  get #room(): number {
    const countMax = this.#ending.world?.commands?.countMax ?? Infinity;
    return countMax - new Set(this.#world.commands.map(({ command }) => command.id)).size;
  }

  #settleUntil(isDone: () => boolean, forMsMax: number): boolean {
    const world = this.#world;
    for (let ms = 0; ms < forMsMax && !world.isOver; ms += SLICE_MS) {
      world.settle(SLICE_MS);
      if (isDone()) return !world.isOver;
    }
    return false;
  }

  #settleTo(timeMs: number): void {
    const world = this.#world;
    if (!world.isOver && world.nowMs < timeMs) world.settle(timeMs - world.nowMs);
  }
}
