import {
  CLOCK_DRIFT_MAX,
  type DeclaredWorld,
  type Fault,
  findLongestDeadlineMs,
  OUTAGE_MS_MAX,
} from "../declared_world.ts";
import type {
  Ending,
  FailingRun,
  MonitorFactory,
  Plan,
  PlanResult,
  RunContext,
  Scenario,
} from "../suite.ts";
import type { Clients, NodeId } from "../types.ts";
import type { FaultProfile } from "../world/fault_profile.ts";
import { LimitExceededError } from "../world/guest.ts";
import { deriveSeed, Random } from "../world/random.ts";
import { Recorder } from "../world/recorder.ts";
import { createWorld } from "./run_scenario.ts";
import type { ClientContext } from "./swarm/clients.ts";
import { drawFaultPair } from "./swarm/message_faults.ts";
import { addTimerDelays, readProgramConstants } from "./swarm/program_constants.ts";
import {
  drawRunSize,
  drawSmallerSize,
  drawSteadyCount,
  listRunKinds,
  type RunKind,
  type RunSize,
} from "./swarm/run_sizes.ts";
import { SwarmRun, type SwarmRunOptions } from "./swarm/swarm_run.ts";
import type { SwarmRunSpec } from "./swarm/swarm_run_spec.ts";

export type { ClientContext } from "./swarm/clients.ts";

/** The cluster of one run. `faults` can set message delays and clocks, and nothing else. */
export type SwarmSetup = Pick<Scenario, "nodes" | "spawn" | "faults">;

export interface SwarmOptions<Setup extends SwarmSetup> {
  /** Default: "swarm". */
  readonly name?: string;
  /** The budget for all runs: see `World.work`. 100,000 take about half a second. */
  readonly work: number;
  /**
   * Creates the cluster of a run, which monitors get as their scenario. It may draw whatever else
   * differs between runs, such as a traitor or the nodes' first logs.
   */
  readonly setUp: (nodes: readonly NodeId[], random: Random) => Setup;
  /** Creates the clients of a run. Required if the world has commands. */
  readonly createClients?: (context: ClientContext<Setup>) => Clients;
  /** If set, this chooses the faults of some runs, and when their commands arrive. */
  readonly createSteering?: SwarmRunOptions["createSteering"];
  /** Time that the cluster needs before it can handle commands. Default: 0. */
  readonly warmUpMs?: number;
  readonly recovery?: Recovery;
}

/** The times of a run's end. Monitors that describe their progress need none of them. */
export interface Recovery {
  /** Minimum time without faults. Default: the monitors' deadline, or the world's longest. */
  readonly forMs?: number;
  /** Minimum time after the commands that follow. Default: the monitors' deadline, or `forMs`. */
  readonly thenMs?: number;
  /**
   * The most commands that the task allows during a recovery. Some recoveries begin with a steady
   * stream of them, which may starve older ones. Default: `STEADY_COMMANDS_MAX`.
   */
  readonly steadyCommandsMax?: number;
}

const STEADY_COMMANDS_MAX = 40;

/**
 * Creates a plan whose runs differ in everything that the world allows: the size of the cluster,
 * the kinds of faults and their rates, the length of outages, the number of commands and their
 * values. The same program and seed give the same runs on every machine.
 */
export function planSwarm<Setup extends SwarmSetup>(
  world: DeclaredWorld,
  options: SwarmOptions<Setup>,
): Plan {
  const { name = "swarm", setUp } = options;
  const scenarioOf = (seed: number): Setup & Scenario => {
    const random = new Random(seed, "setup");
    const setup = setUp(drawNodeIds(world, seed, random), random);
    return { stepsMax: 0, ...setup, faults: { ...drawTiming(world, random), ...setup.faults } };
  };
  return {
    kind: "swarm",
    name,
    scenario: scenarioOf(world.nodes.usual),
    scenarioOf,
    world,
    run: (runContext, monitors) =>
      new SwarmRuns({ ...options, name, world, scenarioOf, runContext, monitors }).run(),
  };
}

/** The last bits of a run's seed are its number of nodes, so a counterexample needs no more data. */
const NODE_COUNT_MASK = 0xf;

export const SPARSE_NODE_IDS = ["n1", "n2", "n11", "n10", "n21", "n12", "n100", "n101", "n111"];

function drawNodeIds({ nodes }: DeclaredWorld, seed: number, random: Random): NodeId[] {
  const length = Math.max(nodes.min, Math.min(nodes.max, seed & NODE_COUNT_MASK));
  return nodes.hasSparseIds && random.chance(0.4)
    ? SPARSE_NODE_IDS.slice(0, length)
    : Array.from({ length }, (_, index) => `n${index + 1}`);
}

function drawTiming({ faults }: DeclaredWorld, random: Random): Partial<FaultProfile> {
  const hasWrongClocks = random.chance(0.5) && faults.includes("clock drift");
  return {
    delayMs: [1, faults.includes("delay") ? random.pick([10, 10, 30]) : 10],
    ...hasWrongClocks && { clockStartMs: 100_000, clockDrift: CLOCK_DRIFT_MAX },
  };
}

/** Work after which the faults of a run end. */
const RUN_WORK_MAX: Readonly<Record<RunKind, number>> = {
  small: 1_000,
  "long outage": 15_000,
  "many commands": 15_000,
  "fault pair": 8_000,
  steered: 4_000,
};

/**
 * After its budget, a swarm makes one run for each of these outages, with the longest duration that
 * the world allows. The numbers are shares of the budget. A partition gets the most, since both of
 * its sides keep working.
 */
const LONGEST_OUTAGES: readonly (readonly [Fault, number])[] = [
  ["partition", 0.06],
  ["crash", 0.01],
  ["pause", 0.01],
];

/** Maximum number of shapes that faults are drawn for. The first ones are the most common. */
const SHAPES_MAX = 24;

/** One in this many small runs gets the brief end, with its last fault, even if recoveries are cheap. */
const BRIEF_END_INTERVAL = 4;
/** Maximum share of the work for whole recoveries, in which nodes mostly send heartbeats. */
const RECOVERY_SHARE_MAX = 0.4;
/** Maximum share of the work for steady commands, which can cost more than the rest of a run. */
const STEADY_WORK_SHARE_MAX = 0.06;

/** Work for finding a smaller run with the same failure, before its schedule is shrunk. */
const REDUCING_WORK_MAX = 20_000;
/** A failing run with at most this much work is small enough. */
const SMALL_FAILURE_WORK = 150;

type SwarmRunsOptions<Setup extends SwarmSetup> = SwarmOptions<Setup> & {
  readonly name: string;
  readonly world: DeclaredWorld;
  readonly scenarioOf: (seed: number) => Setup & Scenario;
  readonly runContext: RunContext;
  readonly monitors: readonly MonitorFactory[];
};

type SizedSpec = SwarmRunSpec & RunSize & { readonly kind: RunKind; readonly isSteered: boolean };

class SwarmRuns<Setup extends SwarmSetup> {
  readonly #options: SwarmRunsOptions<Setup>;
  /** The kinds of runs that are still made, with their shares of the work. */
  readonly #shares: Map<RunKind, number>;
  readonly #workByKind = new Map<RunKind, number>();
  /** The shapes of the program's messages in the runs so far. */
  #shapes: readonly number[] = [];
  #work = 0;
  #recoveryWork = 0;
  #steadyWork = 0;
  #constants;
  readonly #ending: Ending | undefined;
  readonly #longestOutagesLeft: (readonly [Fault, number])[];

  constructor(options: SwarmRunsOptions<Setup>) {
    this.#options = options;
    this.#ending = chooseEnding(options);
    this.#shares = listRunKinds(options.world, options.createSteering !== undefined);
    const { faults, outageMsMax } = options.world;
    this.#longestOutagesLeft = LONGEST_OUTAGES.filter(([outage]) =>
      faults.includes(outage) && outageMsMax !== 0
    );
    const { source, literals } = options.runContext.guest;
    this.#constants = readProgramConstants(source, literals);
  }

  run(): PlanResult {
    const { work, monitors, runContext: { isSettled, sample, effort = 1, stats } } = this.#options;
    const found: (FailingRun | undefined)[] = monitors.map(() => undefined);
    // Each run depends on those before it, so a sample repeats the first ones.
    const runsMax = sample?.runs ?? Infinity;
    const workMax = effort * (isSettled || sample !== undefined ? work / 4 : work);
    let [runCount, eventCount] = [0, 0];
    let end: Pick<PlanResult, "exception" | "cutOff"> | undefined;
    while (runCount < runsMax && !end && found.includes(undefined)) {
      const spec = this.#work < workMax
        ? this.#drawSpec(runCount)
        : this.#drawLongestOutage(runCount, workMax);
      if (spec === undefined) break;
      runCount++;
      const watching = monitors.filter((_, index) => found[index] === undefined);
      const run = this.#runOnce(spec, watching);
      this.#recordWork(spec, run);
      if (run === undefined) continue;
      const { violations, exception, cutOff, step } = run.world;
      eventCount += step;
      watching.forEach((monitor, place) => {
        if (violations[place] === undefined) return;
        const index = monitors.findIndex((each, at) => each === monitor && !found[at]);
        found[index] = this.#recordSmallest(spec, run.world.work, monitor);
      });
      if (exception !== undefined) end = { exception: this.#recordSmallest(spec, run.world.work) };
      else if (cutOff !== undefined) end = { cutOff };
    }
    stats.schedules += runCount;
    stats.events += eventCount;
    return { found, ...end, coverage: `${runCount} random schedules (${eventCount} events)` };
  }

  #drawSpec(index: number): SizedSpec {
    const { name, world, runContext, recovery } = this.#options;
    const seed = deriveSeed(runContext.seed, name, index);
    const kind = index < FIRST_SMALL_RUNS ? "small" : this.#chooseKind();
    const constants = this.#constants;
    const random = new Random(seed, "size");
    const drawn = drawRunSize(kind, world, random, constants);
    // A small budget has few runs with many commands, so the first goes to the limit.
    const isLargest = kind === "many commands" && !this.#workByKind.has(kind);
    const size = isLargest ? { ...drawn, commandCount: world.commands!.countMax } : drawn;
    const mayRecover = this.#recoveryWork <= RECOVERY_SHARE_MAX * this.#work &&
      (index + 1) % BRIEF_END_INTERVAL !== 0;
    const recovers = kind === "small" ? mayRecover : kind !== "steered";
    const room = (world.commands?.countMax ?? 0) - size.commandCount;
    const isAffordable = recovers && this.#steadyWork <= STEADY_WORK_SHARE_MAX * this.#work;
    const { steadyCommandsMax = STEADY_COMMANDS_MAX } = recovery ?? {};
    const steadyMax = isAffordable ? Math.min(steadyCommandsMax, room) : 0;
    const steadyCount = drawSteadyCount(steadyMax, random);
    const workMax = RUN_WORK_MAX[kind];
    const messageFaults = kind === "fault pair"
      ? drawFaultPair(world, { ...size, shapes: this.#shapes }, random)
      : undefined;
    const spec = { seed, kind, recovers, steadyCount, messageFaults, workMax, constants };
    return withSize({ ...spec, isSteered: kind === "steered" }, size);
  }

  /** Returns the next run of `LONGEST_OUTAGES`, if one is left. */
  #drawLongestOutage(index: number, budget: number): SizedSpec | undefined {
    const { name, world, runContext } = this.#options;
    const [outage, share = 0] = this.#longestOutagesLeft.shift() ?? [];
    if (outage === undefined) return undefined;
    const seed = deriveSeed(runContext.seed, name, index);
    const [kind, constants] = ["long outage" as const, this.#constants];
    const { commandCount } = drawRunSize("small", world, new Random(seed, "size"), constants);
    const { nodes, outageMsMax = OUTAGE_MS_MAX } = world;
    const size = { nodeCount: nodes.usual, commandCount, longOutageMs: outageMsMax };
    const spec = { seed, kind, outage, recovers: true, workMax: share * budget, constants };
    return withSize({ ...spec, isSteered: false }, size);
  }

  /** Returns the kind of run that is furthest behind its share of the work. */
  #chooseKind(): RunKind {
    const usageOf = (kind: RunKind): number =>
      (this.#workByKind.get(kind) ?? 0) / this.#shares.get(kind)!;
    return [...this.#shares.keys()].reduce((one, other) =>
      usageOf(other) < usageOf(one) ? other : one
    );
  }

  #recordWork({ kind, recovers }: SizedSpec, run: SwarmRun | undefined): void {
    // A program that is too wasteful for one large run would use up the time on others, too.
    if (run === undefined && kind === "small") this.#steadyWork = Infinity;
    else if (run === undefined) this.#shares.delete(kind);
    const work = run?.world.work ?? RUN_WORK_MAX[kind];
    this.#work += work;
    this.#workByKind.set(kind, (this.#workByKind.get(kind) ?? 0) + work);
    if (run === undefined) return;
    if (kind === "small" && recovers) this.#recoveryWork += work - run.workWithFaults;
    this.#steadyWork += run.steadyWork;
    this.#constants = addTimerDelays(this.#constants, run.timerDelaysMs);
    this.#shapes = [...new Set([...this.#shapes, ...run.messageShapes])].slice(0, SHAPES_MAX);
  }

  /**
   * Returns undefined if a large run exceeds a limit of the simulator. A correct program may be
   * that wasteful, so such a run counts neither for nor against it.
   */
  #runOnce(
    spec: SizedSpec,
    monitors: readonly MonitorFactory[],
    recorder?: Recorder,
  ): SwarmRun | undefined {
    const { world, scenarioOf, warmUpMs = 0, createClients } = this.#options;
    // The run ends itself, with its own clients.
    const runContext = { ...this.#options.runContext, ending: undefined };
    const { seed } = spec;
    const scenario = scenarioOf(seed);
    const isLarge = spec.kind !== "small" || (spec.steadyCount ?? 0) > 0;
    try {
      const run = new SwarmRun({
        declared: world,
        spec,
        ending: this.#ending,
        warmUpMs,
        createSteering: spec.isSteered ? this.#options.createSteering : undefined,
        createWorld: (observer) => {
          const created = monitors.map((monitor) => monitor(runContext, scenario));
          return createWorld({ runContext, scenario, seed, monitors: created, recorder, observer });
        },
        createClients: (context) => createClients?.({ ...context, scenario }) ?? NO_CLIENTS,
      });
      run.run();
      return isLarge && run.world.cutOff !== undefined ? undefined : run;
    } catch (error) {
      if (isLarge && error instanceof LimitExceededError) return undefined;
      throw error;
    }
  }

  /**
   * Looks for a run with fewer nodes, fewer commands or a shorter outage that fails, too, and
   * records the smallest. Without a monitor, the failure is an exception.
   */
  #recordSmallest(failing: SizedSpec, failingWork: number, monitor?: MonitorFactory): FailingRun {
    const { world, runContext } = this.#options;
    const monitors = monitor === undefined ? [] : [monitor];
    const random = new Random(failing.seed, "smaller");
    let smallest = { spec: failing, work: failingWork };
    for (let spent = 0; spent < REDUCING_WORK_MAX && smallest.work > SMALL_FAILURE_WORK;) {
      // The same seed gives the same mix of faults, which is the most likely one to fail again.
      const seed = random.chance(0.5) ? smallest.spec.seed : random.uint32();
      const size = drawSmallerSize(smallest.spec, world, random);
      // A limit that ends one of these runs must not hide the failure, so none counts as small.
      const spec = withSize({ ...smallest.spec, seed, kind: "long outage" }, size);
      const run = this.#runOnce(spec, monitors)?.world;
      spent += run?.work ?? REDUCING_WORK_MAX;
      const violation = monitor === undefined ? run?.exception : run?.violations[0];
      if (violation !== undefined && run!.work < smallest.work) {
        smallest = { spec, work: run!.work };
      }
    }
    const recorder = new Recorder(runContext.guest, { eventsMax: 0 });
    this.#runOnce(smallest.spec, monitors, recorder);
    return { seed: smallest.spec.seed, schedule: recorder.schedule };
  }
}

/** Number of small runs at the start, which show simple mistakes and the program's timers. */
const FIRST_SMALL_RUNS = 8;

const NO_CLIENTS: Clients = { next: () => undefined };

/** A monitor may check progress without describing it, so a world's deadline is enough for an ending. */
function chooseEnding<Setup extends SwarmSetup>(
  options: SwarmRunsOptions<Setup>,
): Ending | undefined {
  const { name: planName, world, recovery: { forMs, thenMs } = {}, runContext: { ending } } =
    options;
  const leastMs = ending?.recoveryMs ?? forMs ?? findLongestDeadlineMs(world);
  if (leastMs === undefined) return undefined;
  const recoveryMs = Math.max(leastMs, forMs ?? 0);
  const commandMs = Math.max(ending?.commandMs ?? thenMs ?? recoveryMs, thenMs ?? 0);
  return { planName, world, recoveryMs, commandMs, isHard: ending?.isHard ?? false };
}

function withSize(spec: Omit<SizedSpec, keyof RunSize>, size: RunSize): SizedSpec {
  return { ...spec, ...size, seed: ((spec.seed & ~NODE_COUNT_MASK) | size.nodeCount) >>> 0 };
}
