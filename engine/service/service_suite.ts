import { planSwarm } from "../schedulers/plan_swarm.ts";
import { scriptedPlan } from "../schedulers/scripted_plan.ts";
import type { Plan, Suite } from "../suite.ts";
import type { NodeId } from "../types.ts";
import { withStandIns } from "../with_stand_ins.ts";
import { Random } from "../world/random.ts";
import { CommandDraws } from "./command_draws.ts";
import type { Commands, ServiceDescription } from "./description.ts";
import { findDescriptionProblems } from "./find_description_problems.ts";
import { type Cluster, Service } from "./service.ts";
import { createChecks } from "./service_checks.ts";
import { ServiceClients } from "./service_clients.ts";
import { formatPause, translateExample } from "./translate_example.ts";

/** A suite that follows from a description. */
export interface ServiceSuite extends Suite {
  readonly service: Service;
}

export function isService(suite: Suite): suite is ServiceSuite {
  return "service" in suite;
}

/** Name of the run that a program must get through for its first points. */
export const BASIC_WORK = "one command after another";

/** Small enough for Run to feel instant. */
const PUBLIC_SWARM_WORK = 6_000;
/** Share of the random runs in which nodes have stopped for good, if the description allows it. */
const STOPPED_SHARE = 0.3;

/**
 * Derives an exercise's world, checks and runs from what its service does: see docs/writing.md.
 *
 * @throws Error with all mistakes in the description.
 */
export function serviceSuite<State, const Of extends Commands>(
  typedDescription: ServiceDescription<State, Of>,
): ServiceSuite {
  const description = typedDescription as unknown as ServiceDescription;
  const { slug, node, examples } = description;
  assertNoProblems(slug, findDescriptionProblems(description));
  const service = new Service(description);
  const plans = [
    planBasicWork(service),
    ...planExamples(service, examples),
    planServiceSwarm(service, "a few random runs", PUBLIC_SWARM_WORK),
  ];
  const checks = createChecks(service, plans);
  return { slug, exports: { [node]: "class" }, world: service.world, checks, service };
}

/** @throws Error with all mistakes in the examples. */
export function planExamples(
  service: Service,
  examples: ServiceDescription["examples"] = {},
): Plan[] {
  const problems: string[] = [];
  const plans = Object.entries(examples).flatMap(([name, example]) => {
    try {
      return translateExample(service, name, example);
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      problems.push(`the example "${name}": ${error.message.replace(/^Line 1: /, "")}`);
      return [];
    }
  });
  assertNoProblems(service.description.slug, problems);
  return plans;
}

export function planServiceSwarm(service: Service, name: string, work: number): Plan {
  return planSwarm(service.world, {
    name,
    work,
    setUp: (nodes, random) => drawCluster(service, nodes, random),
    createClients({ scenario: { nodes, stoppedNodes = [] }, ...context }) {
      const working = nodes.filter((node) => !stoppedNodes.includes(node));
      return new ServiceClients(service, { ...context, nodes: working });
    },
  });
}

function drawCluster(service: Service, nodes: readonly NodeId[], random: Random): Cluster {
  const cluster = service.createCluster(nodes);
  const { worksWith } = service.description;
  if (worksWith === undefined || !random.chance(STOPPED_SHARE)) return cluster;
  const countMax = worksWith === "a majority" ? (nodes.length - 1) >> 1 : nodes.length - 1;
  const count = random.chance(0.6) ? countMax : random.between(0, countMax);
  const stoppedNodes = random.shuffle(nodes).slice(0, count);
  return { ...withStandIns(cluster, stoppedNodes), stoppedNodes };
}

/** Has no faults and no overlap. The first node gets each command twice, and the last one once. */
function planBasicWork(service: Service): Plan {
  const cluster = service.createCluster();
  const draws = new CommandDraws(service.description, new Random(1, BASIC_WORK));
  const lines = ["n1", "n1", cluster.nodes.at(-1)].flatMap((node) =>
    [...draws.updates, ...draws.reads]
      .flatMap((op) => [`command ${node} ${JSON.stringify(draws.draw(op))}`, formatPause(service)])
  );
  return scriptedPlan(BASIC_WORK, cluster, lines.join("\n"));
}

function assertNoProblems(slug: string, problems: readonly string[]): void {
  if (problems.length === 0) return;
  throw new Error([`The description of ${slug} has mistakes:`, ...problems].join("\n  "));
}
