// hidden: truthlab-hidden-7f3a
import {
  type ClientCommand,
  type ClientContext,
  type Clients,
  type Plan,
  planSwarm,
  withStandIns,
} from "@/engine/mod.ts";
import type { Request } from "@/exercises/quorum-register/api.ts";
import { type Cluster, spawn } from "@/exercises/quorum-register/register.ts";
import { WORLD } from "@/exercises/quorum-register/world.ts";

/** Clocks jump only before the first command, which the swarm's initial clock offsets cover. */
const faults = WORLD.faults.filter((fault) => fault !== "clock jump");

export const SWARM_PLAN: Plan = planSwarm(
  { ...WORLD, faults },
  {
    work: 120_000,
    setUp(nodes, random): Cluster {
      const silentCount = random.chance(0.15) ? (nodes.length - 1) >> 1 : 0;
      const silentNodes = random.shuffle(nodes).slice(0, silentCount);
      return withStandIns({ nodes, silentNodes, spawn }, silentNodes);
    },
    createClients,
  },
);

const UNIQUE_VALUES = { ...WORLD.values.value, isUnique: true };

function createClients(context: ClientContext<Cluster>): Clients {
  const { scenario: { nodes, silentNodes }, random, values, pickNode, commandCount } = context;
  const workingNodes = nodes.filter((node) => !silentNodes.includes(node));
  // A value that is written again can hide a stale read, so most runs have none.
  const texts = random.chance(0.7) ? UNIQUE_VALUES : WORLD.values.value;
  const writeShare = random.pick([0.1, 0.25, 0.5, 0.7]);
  const writers = random.chance(0.2) ? [random.pick(workingNodes)] : workingNodes;
  let writesAtStart = random.pick([0, 1, 1, 2, 3]);
  // Operations that overlap may take effect in any order, so some clients wait a little.
  const waitsMax = random.pick([0, 0, 2, 10]);
  let waitsLeft = 0;
  const read: Request = { op: "read" };
  const drawCommand = (): ClientCommand =>
    writesAtStart-- > 0 || random.chance(writeShare)
      ? { node: pickNode(writers), body: { op: "write", value: values.text(texts) } }
      : { node: pickNode(workingNodes), body: read };
  return {
    observe(_, { kind }) {
      if (kind === "reply") waitsLeft = 0;
    },
    next() {
      if (waitsLeft-- > 0) return undefined;
      waitsLeft = random.chance(0.2) ? 0 : waitsMax;
      return drawCommand();
    },
    afterRecovery: () =>
      [
        ...workingNodes.map((node) => ({ node, body: read })),
        ...Array.from({ length: random.pick([0, 0, 0, 2]) }, drawCommand),
      ].slice(0, WORLD.commands.countMax - commandCount),
  };
}
