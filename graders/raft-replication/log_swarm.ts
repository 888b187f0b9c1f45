// hidden: truthlab-hidden-7f3a
import { type Data, type DeclaredWorld, type Plan, type SwarmSetup } from "@/engine/mod.ts";
import { cluster, planRaftSwarm, type RaftSwarmOptions } from "@/engine/raft/mod.ts";

/**
 * Maximum backlog in the swarm. A correct leader may go back one entry with each heartbeat, and then
 * send one with each. It repairs this many before the deadline; larger backlogs are left to scripts.
 */
export const REPAIRABLE_BACKLOG = 50;

/** Bodies that look like nothing, like each other, or like a part of a message. */
export const ODD_BODIES: readonly Data[] = ["", 0, false, 1, "1", [], {}, "constructor", {
  term: 0,
}];

/** Maximum time that a node's clock shows at the start. */
const CLOCK_START_MS_MAX = 100_000;

type LogWorld = Required<Pick<DeclaredWorld, "commands">> & DeclaredWorld;

const LOG_OPTIONS: Omit<RaftSwarmOptions<SwarmSetup>, "work"> = {
  setUp: ({ length }, random) => ({
    ...cluster(length),
    faults: { clockStartMs: random.pick([0, CLOCK_START_MS_MAX]) },
  }),
  createBody: (number) => `put ${number}`,
  drawBody: ({ random }) => random.pick(ODD_BODIES),
};

/** Creates the swarm of a Raft whose state machine takes any command. */
export function planLogSwarm(world: LogWorld, work: number): Plan {
  const commands = { ...world.commands, backlogMax: REPAIRABLE_BACKLOG };
  return planRaftSwarm({ ...world, commands }, { ...LOG_OPTIONS, work });
}
