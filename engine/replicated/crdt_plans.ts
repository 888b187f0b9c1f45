import { planPct } from "../schedulers/plan_pct.ts";
import { planSearch } from "../schedulers/plan_search.ts";
import { planWalks } from "../schedulers/plan_walks.ts";
import type { PlannedCommand } from "../schedulers/walk.ts";
import type { Plan, Scenario } from "../suite.ts";
import type { NodeId } from "../types.ts";
import type { FaultProfile } from "../world/fault_profile.ts";
import type { DataType, ReplicaCommand } from "./data_type.ts";
import { GOSSIP_FAULTS } from "./gossip_faults.ts";
import { type RandomCommandOptions, randomReplicaCommands } from "./random_replica_commands.ts";
import { replicasOf } from "./replica.ts";

/** Options of a plan with random runs. */
export interface RandomRuns<Body> {
  readonly runs: number;
  /** Number of commands in each run: updates and gossip. */
  readonly commands: number;
  /** Draws a random update. */
  readonly draw: RandomCommandOptions<Body>["draw"];
  readonly nodes: readonly NodeId[];
  readonly stepsMax: number;
}

/** Scripts, random runs and searches that an exercise chooses. Optional fields have defaults. */
export interface CrdtPlanOptions<Body> {
  /** Short scripts, also used to check the laws of merging. */
  readonly scripts: readonly Plan[];
  /** Scripts with too many states for checking the laws of merging. */
  readonly longScripts?: readonly Plan[];
  /** Draws a random update. */
  readonly draw: RandomCommandOptions<Body>["draw"];
  /** Maximum number of steps with faults in a random run. Default: 60, or 80 in longer runs. */
  readonly stepsMax?: number;
  /** Random runs of three replicas, without crashes. */
  readonly few?: Partial<RandomRuns<Body>>;
  /** Random runs of seven replicas, without crashes. */
  readonly many?: Partial<RandomRuns<Body>>;
  /** Random runs of three replicas that crash. */
  readonly crashes?: Partial<RandomRuns<Body>>;
  /** Random runs in which the event with the highest priority happens next: see `planPct`. */
  readonly byPriority?: Partial<RandomRuns<Body>>;
  /** More random runs with lost, duplicated and reordered states, by name. */
  readonly more?: Readonly<Record<string, Partial<RandomRuns<Body>>>>;
  /** Updates for the search that delivers states in every order. */
  readonly everyOrder: SearchedUpdates<Body>;
  /** Updates for the search that crashes a replica at every moment. */
  readonly everyCrash: SearchedUpdates<Body>;
}

/** Three updates that an exhaustive search performs. */
export interface SearchedUpdates<Body> {
  /** Description for the coverage line: "three increments in a ring". */
  readonly inWords: string;
  readonly updates: readonly [Body, Body, Body];
  /**
   * True if n1 performs all three updates and sends them to n2. Default: each node performs one
   * update, and sends it to the next node in a ring.
   */
  readonly isOneWay?: boolean;
}

/** Plans for the checks of a replicated data type. */
export interface CrdtPlans {
  /**
   * Short scripts, and random runs without crashes. The laws of merging are checked with their
   * states, too.
   */
  readonly sampled: readonly Plan[];
  /** All plans except the search with crashes. */
  readonly all: readonly Plan[];
  /** Runs with crashes: random ones, and a search that crashes a replica at every moment. */
  readonly crashes: readonly Plan[];
  /** The swarm, if the suite has one. It is also part of `all` and `crashes`. */
  readonly swarms: readonly Plan[];
}

const THREE_REPLICAS: readonly NodeId[] = ["n1", "n2", "n3"];
const MANY_REPLICAS: readonly NodeId[] = ["n1", "n2", "n3", "n4", "n5", "n10", "n11"];
const SEARCH_STATES_MAX = 20_000;

/** Creates the scenario that most scripts use: replicas n1, n2 and n3, without faults. */
export function createThreeReplicaScenario<Body>(type: DataType<Body>, stepsMax = 60): Scenario {
  return { nodes: THREE_REPLICAS, spawn: replicasOf(type), stepsMax };
}

/**
 * Builds the plans for a replicated data type. The exercise's own scripts come first. With a swarm,
 * the other plans have fewer random runs by default.
 */
export function crdtPlans<Body>(
  type: DataType<Body>,
  options: CrdtPlanOptions<Body>,
  swarms: readonly Plan[] = [],
): CrdtPlans {
  const { draw, stepsMax, scripts, longScripts = [] } = options;
  const scenarioOf = (runs: Partial<RandomRuns<Body>>, faults?: FaultProfile): Scenario => {
    const { nodes = THREE_REPLICAS, commands: count = 8 } = runs;
    return {
      ...createThreeReplicaScenario(type, runs.stepsMax ?? stepsMax),
      nodes,
      faults,
      commands: (random) =>
        randomReplicaCommands(random, { nodes, count, forMs: 80, draw: runs.draw ?? draw }),
    };
  };
  const scaleRuns = (runs: number): number => swarms.length > 0 ? runs / 4 : runs;
  const planRandomRuns = (name: string, runs: Partial<RandomRuns<Body>>, faults: FaultProfile) =>
    planWalks(name, scenarioOf(runs, faults), runs.runs ?? scaleRuns(100));
  const { lossy } = GOSSIP_FAULTS;
  const longRunOptions = { stepsMax: stepsMax ?? 80 };
  const crashPlan = planRandomRuns(
    "replicas that crash",
    { ...longRunOptions, commands: 12, ...options.crashes },
    GOSSIP_FAULTS.crashes,
  );
  const sampled = [
    ...scripts,
    planRandomRuns("few replicas", options.few ?? {}, lossy),
    ...Object.entries(options.more ?? {}).map(([name, runs]) => planRandomRuns(name, runs, lossy)),
    planRandomRuns(
      "many replicas",
      {
        ...longRunOptions,
        nodes: MANY_REPLICAS,
        commands: 16,
        runs: scaleRuns(20),
        ...options.many,
      },
      lossy,
    ),
  ];
  const byPriority = { commands: 6, runs: scaleRuns(40), ...options.byPriority };
  return {
    sampled,
    all: [
      ...sampled,
      crashPlan,
      ...longScripts,
      planPct("by priority", scenarioOf(byPriority), { runs: byPriority.runs, depth: 3 }),
      planDeliveryOrders(type, options.everyOrder),
      ...swarms,
    ],
    crashes: [crashPlan, planCrashes(type, options.everyCrash), ...swarms],
    swarms,
  };
}

/** Creates a search that delivers six states in every order. */
function planDeliveryOrders<Body>(
  type: DataType<Body>,
  { inWords, updates: [first, second, third] }: SearchedUpdates<Body>,
): Plan {
  return planSearch("every order of delivery", createThreeReplicaScenario(type), {
    bounds: { timeouts: 0 },
    boundsInWords: `${inWords}, six states sent, in every order`,
    commands: planCommands([
      ["n1", { update: first, to: ["n2", "n3"] }],
      ["n2", { update: second, to: ["n3"] }],
      ["n1", { update: third, to: ["n2"] }],
      ["n2", { to: ["n1", "n3"] }],
    ]),
    statesMax: SEARCH_STATES_MAX,
  });
}

/** Creates a search that crashes a replica before, after and inside every handler. */
function planCrashes<Body>(
  type: DataType<Body>,
  { inWords, updates, isOneWay = false }: SearchedUpdates<Body>,
): Plan {
  return planSearch("a crash at every moment", createThreeReplicaScenario(type), {
    bounds: { timeouts: 0, crashes: 1, duplicates: 1, isTorn: true },
    boundsInWords: `${inWords}, one state doubled, one crash at any moment`,
    commands: planCommands(updates.map((update, index) => {
      const [node, to] = isOneWay
        ? ["n1", "n2"]
        : [THREE_REPLICAS[index], THREE_REPLICAS[(index + 1) % 3]];
      return [node, { update, to: [to] }];
    })),
    statesMax: SEARCH_STATES_MAX,
  });
}

function planCommands<Body>(commands: readonly (readonly [NodeId, ReplicaCommand<Body>])[]) {
  return commands.map(([node, command], index) => plannedReplicaCommand(index + 1, node, command));
}

/** Builds a command for a search. Its id, such as c1, identifies its update. */
export function plannedReplicaCommand<Body>(
  id: number,
  node: NodeId,
  body: ReplicaCommand<Body>,
): PlannedCommand {
  return { atMs: 0, node, command: { id: `c${id}`, client: "user", body: body as never } };
}
