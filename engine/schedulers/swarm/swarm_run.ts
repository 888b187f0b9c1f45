import type { DeclaredWorld } from "../../declared_world.ts";
import type { Data, Moment, Monitor, Observation } from "../../types.ts";
import { hashText, Random } from "../../world/random.ts";
import type { CrashChooser, PendingEvent, World } from "../../world/world.ts";
import { createRecoveryCrashes } from "../recovery_crashes.ts";
import { type ClientContext, type Clients, CommandSource } from "./clients.ts";
import { drawByMagnitude, drawFaultMix, SHORT_OUTAGE_MS_MAX } from "./fault_mix.ts";
import { HostileNetwork } from "./hostile_network.ts";
import { OUTAGES, Outages } from "./outages.ts";
import type { ProgramConstants } from "./program_constants.ts";
import { ValueDraws } from "./value_draws.ts";

/** Everything that determines a run of the swarm, apart from the program. */
export interface SwarmRunSpec {
  readonly seed: number;
  readonly commandCount: number;
  /** Duration of the run's long outage; 0 if it has none. */
  readonly longOutageMs: number;
  /** True if the run ends with a recovery. */
  readonly recovers: boolean;
  /** Number of commands that arrive at equal intervals when the faults have ended. Default: 0. */
  readonly steadyCount?: number;
  /** Amount of work after which the faults end early: see `World.work`. */
  readonly workMax: number;
  readonly constants: ProgramConstants;
}

/** The end of a run, in which monitors can check progress. */
export interface Recovery {
  /** Time without faults and without new commands. */
  readonly forMs: number;
  /** Time after the commands that follow: see `Clients.afterRecovery`. Default: `forMs`. */
  readonly thenMs?: number;
  /**
   * Some recoveries begin with up to this many more commands of `Clients.next`, spread evenly over
   * an additional `forMs`. Monitors see a short `settle` before each. Default: 0.
   */
  readonly steadyCommandsMax?: number;
}

export interface SwarmRunOptions {
  readonly declared: DeclaredWorld;
  readonly spec: SwarmRunSpec;
  readonly recovery?: Recovery;
  readonly warmUpMs: number;
  readonly createWorld: (observer: Monitor) => World;
  readonly createClients: (context: Omit<ClientContext<unknown>, "scenario">) => Clients;
}

/** Number of commands from which they follow each other closely, so that the run stays short. */
export const MANY_COMMANDS_MIN = 16;

/** Number of commands that count as the last few. */
const LAST_COMMANDS = 3;

/** Time after which clients give up if they cannot send their next command. */
const PATIENCE_MS = 2 * SHORT_OUTAGE_MS_MAX;

/**
 * One run of the swarm. Events happen in order of virtual time. Faults and commands tend to come
 * when a node has just done something that it rarely does, or has just saved or answered.
 */
export class SwarmRun implements Monitor {
  readonly world: World;
  readonly timerDelaysMs = new Set<number>();
  /** Work that was done when the faults ended. */
  workWithFaults = 0;
  readonly #options: SwarmRunOptions;
  readonly #random: Random;
  readonly #network: HostileNetwork;
  readonly #outages: Outages;
  readonly #recoveryCrashes: CrashChooser;
  readonly #commands: CommandSource | undefined;
  readonly #pace: Pace;
  /** By node and shape of its input: how often the node has handled that. */
  readonly #handledCounts = new Map<number, number>();
  #commandsLeft: number;
  #nextCommandMs: number;
  /** Time from which only `Pace.tailMs` remain, once all commands are sent. */
  #busyUntilMs: number;
  /** Number of steps until the long outage begins; Infinity before its command, and afterwards. */
  #stepsUntilLongOutage = Infinity;
  /** Number of commands left at which `#renewOutages` is due; -1 for never. */
  #renewalCommand = -1;
  #lastShape = 0;
  #hasReleasedLate = false;
  // What the last handler did.
  #hasWritten = false;
  #hasReplied = false;

  constructor(options: SwarmRunOptions) {
    const { declared, spec: { seed, commandCount, steadyCount = 0, constants } } = options;
    this.#options = options;
    const random = this.#random = new Random(seed, "swarm");
    const world = this.world = options.createWorld(this);
    const mix = drawFaultMix(declared, world.nodes.length, random);
    this.#network = new HostileNetwork(world, declared, mix, random);
    this.#outages = new Outages(world, mix, random, constants);
    this.#recoveryCrashes = createRecoveryCrashes(seed);
    this.#pace = drawPace(random, options);
    const clientRandom = new Random(seed, "clients");
    const values = new ValueDraws(clientRandom, constants);
    const context = { random: clientRandom, values, commandCount: commandCount + steadyCount };
    this.#commands = new CommandSource(
      world,
      clientRandom,
      declared.commands?.backlogMax ?? Infinity,
      (pickNode) => options.createClients({ ...context, pickNode }),
    );
    this.#commandsLeft = commandCount;
    if (commandCount >= MANY_COMMANDS_MIN) this.#renewalCommand = commandCount;
    this.#nextCommandMs = this.#busyUntilMs = this.#pace.firstCommandMs;
    if (commandCount === 0) this.#stepsUntilLongOutage = drawByMagnitude(random, 1, 100);
  }

  observe(moment: Moment, observation: Observation): undefined {
    // The nodes start while the world is created, before there are clients.
    this.#commands?.observe(moment, observation);
    const { kind } = observation;
    if (kind === "setTimer" && observation.delayMs > 0) this.timerDelaysMs.add(observation.delayMs);
    else if (kind === "reply") this.#hasReplied = true;
    else if (kind === "save" || kind === "write" || kind === "apply") this.#hasWritten = true;
  }

  run(): void {
    const { world } = this;
    const { spec, recovery } = this.#options;
    while (!world.isOver && world.work < spec.workMax && this.#advance());
    this.workWithFaults = world.work;
    this.#network.returnAll();
    if (recovery !== undefined && spec.recovers && !world.isOver) this.#recover(recovery);
    world.finish();
  }

  /** Handles the next command or event. Returns false at the end of the part with faults. */
  #advance(): boolean {
    const { world } = this;
    const next = world.queue.peek();
    const nextMs = next?.atMs ?? Infinity;
    if (this.#commandsLeft > 0 && this.#nextCommandMs <= nextMs) this.#sendCommand();
    else if (this.#commandsLeft === 0 && nextMs > this.#busyUntilMs + this.#pace.tailMs) {
      if (this.#hasReleasedLate) return false;
      this.#hasReleasedLate = true;
      world.advanceTo(this.#busyUntilMs);
      this.#busyUntilMs = world.nowMs;
      return this.#network.releaseLate();
    } else {
      world.queue.pop();
      if (!next!.isGone) this.#handleEvent(next!);
    }
    return true;
  }

  #handleEvent(event: PendingEvent): void {
    const { world } = this;
    world.advanceTo(event.atMs);
    if (event.kind === "message") {
      const shape = hashMessageShape(event.payload);
      if (!this.#network.admit(event, shape)) return;
      this.#lastShape = shape;
      this.#runHandler(event.node, shape, (torn) => world.deliver(event, torn));
    } else if (event.kind !== "timer") {
      this.#outages.end(event, this.#recoveryCrashes);
      this.#network.unblock();
      if (event.kind !== "restart" || world.isOver || !world.isRunning(event.node)) return;
      if (this.#random.chance(0.5)) this.#network.releaseLate(event.node);
      this.#react(event.node, 1);
    } else if (world.states[event.node].isPaused) this.#network.block(event);
    else {
      const shape = hashText(event.name.slice(0, 2));
      this.#runHandler(event.node, shape, (torn) => world.fire(event, torn));
    }
  }

  #sendCommand(): void {
    const { world } = this;
    const random = this.#random;
    const { gapMsMax, longOutageCommand, longOutageSteps } = this.#pace;
    world.advanceTo(this.#nextCommandMs);
    const next = this.#commands!.take();
    if (next === undefined) {
      const waitedMs = world.nowMs - this.#busyUntilMs;
      if (waitedMs > PATIENCE_MS) this.#commandsLeft = 0;
      this.#nextCommandMs = world.nowMs + random.between(5, 50) + Math.max(0, -waitedMs >> 3);
      return;
    }
    if (this.#commandsLeft-- === longOutageCommand) this.#stepsUntilLongOutage = longOutageSteps;
    this.#busyUntilMs = Math.max(this.#busyUntilMs, world.nowMs);
    this.#nextCommandMs = world.nowMs + (random.chance(0.2) ? 0 : random.between(0, gapMsMax));
    // The last few commands may wait for the end of the long outage.
    if (this.#commandsLeft <= LAST_COMMANDS && random.chance(0.4)) {
      this.#nextCommandMs += this.#busyUntilMs - world.nowMs;
    }
    this.#runHandler(next.node, 0, (torn) => {
      world.command(next.node, next.command, torn);
      if (torn !== undefined) this.#commands!.forget(next.command);
    });
  }

  #runHandler(node: number, shape: number, handle: (torn?: number) => void): void {
    const { world } = this;
    if (world.nowMs < this.#pace.firstOutageMs) return handle();
    if (this.#commandsLeft <= this.#renewalCommand) this.#renewOutages();
    const key = (Math.imul(shape, 16) + node) | 0;
    const count = (this.#handledCounts.get(key) ?? 0) + 1;
    this.#handledCounts.set(key, count);
    const torn = this.#outages.drawTorn(node, 1 / count);
    const { idleSteps } = world;
    this.#hasWritten = this.#hasReplied = false;
    handle(torn);
    if (torn !== undefined) this.#outages.planRestart(node);
    // Programs that poll their clocks must not get more faults than others.
    if (world.isOver || world.idleSteps > idleSteps) return;
    const leastWeight = this.#hasWritten || this.#hasReplied ? 0.25 : 0.03;
    this.#react(node, Math.max(1 / count, leastWeight));
  }

  /**
   * Makes every step count as unusual again. Otherwise a run with many commands would have all its
   * outages at the start, before any table has filled up.
   */
  #renewOutages(): void {
    this.#handledCounts.clear();
    this.#outages.renew();
    const isLast = this.#commandsLeft <= LAST_COMMANDS;
    const next = Math.max(LAST_COMMANDS, this.#random.between(0, this.#commandsLeft - 1));
    this.#renewalCommand = isLast ? -1 : next;
  }

  /** May answer a node's step with a command or a fault. `weight` says how unusual the step was. */
  #react(node: number, weight: number): void {
    const { afterAnswer, afterUnusualStep } = this.#pace;
    this.#commands!.actingNode = node;
    if (this.#random.chance(this.#hasReplied ? afterAnswer : afterUnusualStep * weight * weight)) {
      this.#nextCommandMs = this.world.nowMs;
    }
    if (--this.#stepsUntilLongOutage <= 0) this.#beginLongOutage(node);
    else this.#outages.maybeBegin(node, weight);
  }

  /** Begins an outage, or a long time in which one kind of message fails, or nothing does. */
  #beginLongOutage(node: number): void {
    const { declared, spec: { longOutageMs } } = this.#options;
    this.#stepsUntilLongOutage = Infinity;
    if (longOutageMs === 0) return;
    this.#busyUntilMs = this.world.nowMs + longOutageMs;
    const kinds = OUTAGES.filter((kind) => declared.faults.includes(kind));
    if (kinds.length > 0 && this.#random.chance(0.65)) {
      this.#outages.beginLong(this.#random.pick(kinds), node, longOutageMs);
    } else if (this.#random.chance(0.6)) this.#network.blockShape(this.#lastShape, longOutageMs);
  }

  #recover({ forMs, thenMs = forMs }: Recovery): void {
    const { world } = this;
    const { declared, spec: { commandCount, steadyCount = 0, longOutageMs } } = this.#options;
    if (steadyCount > 0) this.#sendSteadily(steadyCount, forMs);
    if (!world.isOver) world.settle(forMs);
    if (world.isOver) return;
    const countMax = (declared.commands?.countMax ?? 0) - commandCount - steadyCount;
    const chance = longOutageMs > 0 ? 1 : 0.5;
    const { step } = world;
    for (const { node, command } of this.#commands!.takeAfterRecovery(countMax, chance)) {
      world.command(node, command);
      if (world.isOver) return;
    }
    if (world.step > step) world.settle(thenMs);
  }

  /** Ends the faults, and keeps the cluster busy with new commands, which may starve older ones. */
  #sendSteadily(count: number, forMs: number): void {
    const { world } = this;
    if (this.#random.chance(0.5)) this.#commands!.focusOnOldest();
    for (let number = 0; number < count && !world.isOver; number++) {
      world.settle(Math.ceil(forMs / count));
      const next = world.isOver ? undefined : this.#commands!.take();
      if (next !== undefined) world.command(next.node, next.command);
    }
  }
}

/** When the commands of a run arrive, and when its outages may begin. */
interface Pace {
  readonly firstCommandMs: number;
  readonly firstOutageMs: number;
  readonly gapMsMax: number;
  /** Probabilities that the next command comes at once. */
  readonly afterAnswer: number;
  readonly afterUnusualStep: number;
  /** The long outage begins `longOutageSteps` after this command, counted from the last one. */
  readonly longOutageCommand: number;
  readonly longOutageSteps: number;
  /** Time from the last command to the end of the faults. */
  readonly tailMs: number;
}

function drawPace(random: Random, { spec, warmUpMs }: SwarmRunOptions): Pace {
  const { commandCount } = spec;
  const hasManyCommands = commandCount >= MANY_COMMANDS_MIN;
  const firstCommandMs = random.chance(0.85) ? warmUpMs : random.between(0, warmUpMs);
  const isOutageEarly = hasManyCommands && random.chance(0.6);
  return {
    firstCommandMs,
    firstOutageMs: random.chance(0.5) ? firstCommandMs : 0,
    gapMsMax: drawByMagnitude(random, 4, hasManyCommands ? 64 : 1_024),
    afterAnswer: random.pick([0, 0.3, 0.9]),
    afterUnusualStep: random.pick([0, 0, 0.3]),
    longOutageCommand: random.between(isOutageEarly ? commandCount - 4 : 1, commandCount),
    longOutageSteps: drawByMagnitude(random, 1, 24),
    tailMs: drawByMagnitude(random, commandCount === 0 ? 400 : 50, 3_200),
  };
}

/** Names of the fields in which programs usually keep the type of a message. */
const TYPE_FIELDS: ReadonlySet<string> = new Set(["type", "kind", "op", "tag"]);

/**
 * Returns a number that messages with the same purpose share. It depends on a message's type, the
 * names of its fields, its booleans, and which of its lists are empty. So a heartbeat differs from
 * an AppendEntries with entries, and a refusal from a success.
 */
function hashMessageShape(message: Data): number {
  if (typeof message !== "object" || message === null) return describeValue(message);
  if (Array.isArray(message)) {
    return typeof message[0] === "string" ? hashText(message[0].slice(0, 2)) : 1;
  }
  let hash = 0;
  for (const name in message) {
    const value = (message as Record<string, Data>)[name];
    const isType = typeof value === "string" && TYPE_FIELDS.has(name);
    const part = isType ? hashText(value) : describeValue(value);
    hash = (Math.imul(hash, 31) + 8 * name.length + name.charCodeAt(0) + part) | 0;
  }
  return hash;
}

function describeValue(value: Data): number {
  if (Array.isArray(value)) return value.length === 0 ? 1 : 2;
  if (typeof value === "boolean") return value ? 3 : 4;
  return value === undefined || value === null ? 5 : 6;
}
