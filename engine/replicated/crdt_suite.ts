import { combineMonitors } from "../monitors/combine_monitors.ts";
import { scriptedPlan } from "../schedulers/scripted_plan.ts";
import type { Check, Plan, Suite } from "../suite.ts";
import type { Random } from "../world/random.ts";
import { causeMonitor } from "./cause_monitor.ts";
import {
  type CrdtPlanOptions,
  type CrdtPlans,
  crdtPlans,
  createThreeReplicaScenario,
} from "./crdt_plans.ts";
import type { DataType } from "./data_type.ts";
import { largeHistoryMonitor, type LargeHistoryOptions } from "./large_histories.ts";
import { withLargeTest } from "./large_tests.ts";
import { lawChecks } from "./law_checks.ts";
import { rejectedOperations } from "./rejected_operations.ts";
import { planReplicaSwarm, type UpdateSource } from "./replica_swarm.ts";
import type { ReplicaWorld } from "./replica_world.ts";
import { type Spec, specMonitor } from "./spec_monitor.ts";
import { strongConvergence } from "./strong_convergence.ts";

/** The parts of a suite that depend on the exercise. */
export interface CrdtSuiteOptions<Body>
  extends Pick<Suite, "slug" | "exports" | "scoring" | "probes"> {
  /** With a world, the suite also tries many replicas and long histories. */
  readonly world?: ReplicaWorld;
  /** Draws the updates of these large tests. Default: `plans.draw`. */
  readonly drawLarge?: CrdtPlanOptions<Body>["draw"];
  /** Adds a swarm to the plans. Needs a `world`. */
  readonly swarm?: CrdtSwarm<Body>;
  /** Checks a value against the updates that the replica has seen. */
  readonly spec: Spec<Body>;
  readonly plans: CrdtPlanOptions<Body>;
  /** All checks except the laws of merging. The most helpful ones come first. */
  readonly checks: (common: CommonChecks) => readonly CrdtCheck<Body>[];
}

/** The workload of a suite's swarm. */
export interface CrdtSwarm<Body> {
  /** The budget: see `SwarmOptions`. */
  readonly work: number;
  readonly updates: UpdateSource<Body>;
  /** Turns an update into one that must be rejected. Absent if all updates are valid. */
  readonly invalidate?: (update: Body, random: Random) => Body;
}

/** A check of one exercise. Without a monitor, it compares each value with `spec`. */
export interface CrdtCheck<Body> extends Omit<Check, "monitor"> {
  readonly monitor?: Check["monitor"];
  /** Default: the `spec` of the suite. */
  readonly spec?: Spec<Body>;
}

/**
 * Plans and checks that the suites of all replicated data types share. The exercise provides the
 * promise of each check: its property as a sentence.
 */
export interface CommonChecks {
  readonly plans: CrdtPlans;
  /** Creates the check that invalid operations throw a RangeError and change nothing. */
  rejects(promise: string, scripts: readonly Plan[]): Check;
  /** Creates the check that replicas show the same value if they have seen the same updates. */
  converges(promise: string): Check;
  /** Creates the check that a replica restarts from its saved state without losing anything. */
  survivesRestart(promise: string, scripts: readonly Plan[]): Check;
}

/** Builds the hidden suite of a state-based replicated data type. */
export function crdtSuite<Body>(type: DataType<Body>, options: CrdtSuiteOptions<Body>): Suite {
  const { slug, exports, scoring, probes } = options;
  const { world, swarm, spec: suiteSpec, checks } = options;
  const swarms = world && swarm
    ? [planReplicaSwarm(type, { world, work: swarm.work, updates: swarm.updates })]
    : [];
  const plans = crdtPlans(type, options.plans, swarms);
  const common: CommonChecks = {
    plans,
    rejects: (promise, scripts) => ({
      name: "refuses",
      promise,
      monitor: combineMonitors(
        rejectedOperations(type),
        causeMonitor(type, suiteSpec, {
          evidence: "Without the invalid updates, the value would be right.",
          remove: () => (update) => type.isRefused?.(update) ? undefined : update,
        }),
      ),
      plans: [...scripts, ...planInvalidUpdates(type, options)],
    }),
    converges: (promise) => ({
      name: "converges",
      promise,
      monitor: strongConvergence(type),
      plans: plans.all,
    }),
    survivesRestart: (promise, scripts) => ({
      name: "survives-restart",
      promise,
      monitor: causeMonitor(type, suiteSpec, {
        evidence: "Without crashes, the value would be right. A restart merges the saved state " +
          "into a new replica, so look at both state and merge.",
      }),
      plans: [...scripts, ...plans.crashes],
    }),
  };
  const exerciseChecks = checks(common).map((
    { spec = suiteSpec, monitor = specMonitor(spec), ...check },
  ) => ({
    ...check,
    monitor,
  }));
  const { drawLarge: draw = options.plans.draw } = options;
  const laws = lawChecks(type, plans.sampled).map((check) =>
    world !== undefined && check.name === "merge-inflationary"
      ? withLargeHistories(check, { type, world, spec: suiteSpec, draw })
      : check
  );
  const allChecks = [...exerciseChecks, ...laws];
  return { slug, exports, world, scoring, probes, checks: allChecks };
}

/** Share of the updates that are invalid in the swarm that has any. */
const INVALID_SHARE = 0.25;
/** Budget of that swarm, as a share of the main one's. */
const INVALID_WORK_SHARE = 0.1;

/** Creates a swarm of their own for invalid updates, so that other checks are not blamed. */
function planInvalidUpdates<Body>(
  type: DataType<Body>,
  { world, swarm }: CrdtSuiteOptions<Body>,
): Plan[] {
  if (world === undefined || swarm?.invalidate === undefined) return [];
  const { work, updates, invalidate } = swarm;
  return [planReplicaSwarm(type, {
    name: "swarm with invalid updates",
    world,
    work: INVALID_WORK_SHARE * work,
    updates: (context) => {
      const { random } = context;
      const draw = updates(context);
      return () => random.chance(INVALID_SHARE) ? invalidate(draw(), random) : draw();
    },
  })];
}

function withLargeHistories<Body>(check: Check, options: LargeHistoryOptions<Body>): Check {
  const { type } = options;
  const plan = scriptedPlan(
    "many replicas and many updates",
    createThreeReplicaScenario(type),
    `command n1 ${JSON.stringify({ update: type.probes[0] })}`,
  );
  return withLargeTest(check, plan, largeHistoryMonitor(options));
}
