import { listPlans } from "../check_plans.ts";
import { planCrashPoints } from "../schedulers/plan_crash_points.ts";
import { SPARSE_NODE_IDS } from "../schedulers/plan_swarm.ts";
import { planWalks } from "../schedulers/plan_walks.ts";
import type { Plan } from "../suite.ts";
import { withLostNodes } from "../with_stand_ins.ts";
import { Random } from "../world/random.ts";
import { CommandDraws } from "./command_draws.ts";
import type { ServiceDescription } from "./description.ts";
import { planLongOutages } from "./plan_long_outages.ts";
import { HOP_MS } from "./quorum_network.ts";
import type { Service } from "./service.ts";
import { createChecks, listSafetyChecks } from "./service_checks.ts";
import { BASIC_WORK, planExamples, planServiceSwarm, type ServiceSuite } from "./service_suite.ts";
import { type Steering, steerService } from "./steer_service.ts";

const SWARM_WORK = 120_000;
/** Quorums matter most for one copy. */
const STEERED_RUNS = { "one copy": 1_200, "copies agree": 480 };
const STOPPED_RUNS = 60;
const LONG_RUNS = 4;
/** Number of updates in a long history: more than a byte can count. */
const HISTORY_LENGTH = 260;
/** Programs that send much get fewer steered runs. */
const STEERED_RUN_WORK = 300;
const WORK_PER_UPDATE = 20;
/** Time between the commands of a run that is repeated with crashes. */
const CRASH_RUN_GAP_MS = 100;

/**
 * Returns the suite of Submit for a service. An exercise needs a `grader.ts` that calls this only to
 * add examples or checks that learners can't see.
 */
export function hiddenServiceSuite(
  suite: ServiceSuite,
  additions: Pick<ServiceDescription, "examples" | "checks"> = {},
): ServiceSuite {
  const { service } = suite;
  const plans = [
    // Own checks may have plans that the first one lacks.
    ...listPlans(suite.checks.slice(0, 1)).filter(({ kind }) => kind === "script"),
    ...planExamples(service, additions.examples),
    ...planLongOutages(service),
    ...planCrashes(service),
    ...planSteeredRuns(service),
    planServiceSwarm(service, "swarm", SWARM_WORK),
  ];
  const safetyRules = listSafetyChecks(service).map(({ name }) => name);
  const basicWork = { [safetyRules[0]]: BASIC_WORK, answered: BASIC_WORK };
  const checks = createChecks(service, plans, additions.checks);
  return { ...suite, checks, scoring: { basicWork, safetyRules } };
}

/** Tries a crash at each point of each update, at the first node and at the last. */
function planCrashes(service: Service): Plan[] {
  const { world, description } = service;
  if (!world.faults.includes("crash")) return [];
  const cluster = service.createCluster();
  const updates = Object.keys(description.updates);
  return [...new Set([cluster.nodes[0], cluster.nodes.at(-1)])].map((node) => {
    const draws = new CommandDraws(description, new Random(1, `crashes at ${node}`));
    const commands = updates.map((op, index) => ({
      atMs: index * CRASH_RUN_GAP_MS,
      node,
      command: { id: `c${index + 1}`, client: "client", body: draws.draw(op) as never },
    }));
    const forMs = (updates.length + 1) * CRASH_RUN_GAP_MS;
    const scenario = { ...cluster, forMs, commands: () => commands };
    return planCrashPoints(`a crash during an update at ${node}`, scenario);
  });
}

/** Quorums differ between odd and even clusters. */
function planSteeredRuns(service: Service): Plan[] {
  const { world: { nodes: { usual, max, hasSparseIds } }, description } = service;
  const counts = new Set([0, 1, 2].map((more) => Math.min(max, usual + more)));
  const plans = [...counts].map((count) => {
    const cluster = service.createCluster(hasSparseIds ? SPARSE_NODE_IDS.slice(0, count) : count);
    const runs = STEERED_RUNS[description.promise] / counts.size;
    return planSteered(`${count} nodes, and chosen quorums`, { service, cluster }, runs);
  });
  const long = { service, cluster: service.createCluster(), historyLength: HISTORY_LENGTH };
  plans.push(planSteered("faults after a long history", long, LONG_RUNS));
  // Copies that only have to agree may lose the updates that a stopped node has confirmed.
  if (description.worksWith === undefined || description.promise !== "one copy") return plans;
  const whole = service.createCluster(Math.max(3, usual));
  const stoppedNodes = whole.nodes.slice(0, 1);
  const cluster = { ...withLostNodes(whole, stoppedNodes), stoppedNodes };
  return [...plans, planSteered("a node stops for good", { service, cluster }, STOPPED_RUNS)];
}

function planSteered(name: string, steering: Steering, runs: number): Plan {
  return planWalks(name, {
    ...steering.cluster,
    faults: { delayMs: [HOP_MS, HOP_MS] },
    meanWorkMax: STEERED_RUN_WORK + WORK_PER_UPDATE * (steering.historyLength ?? 0),
    walk: (world, random) => steerService(steering, world, random),
  }, runs);
}
