// hidden: truthlab-hidden-7f3a
import {
  type DeclaredWorld,
  drawByMagnitude,
  type Fault,
  type Plan,
  planSwarm,
  type Random,
} from "@/engine/mod.ts";
import { cluster } from "@/exercises/raft-election/cluster.ts";
import { WORLD } from "@/exercises/raft-election/world.ts";

const TIMING_FAULTS: readonly Fault[] = ["pause", "clock drift", "clock jump"];

export const SWARM = planElectionSwarm("swarm", WORLD);

/** The swarm for checks that measure a node's timeouts. */
export const ACCURATE_CLOCK_SWARM = planElectionSwarm("swarm with accurate clocks", {
  ...WORLD,
  faults: WORLD.faults.filter((fault) => !TIMING_FAULTS.includes(fault)),
});

function planElectionSwarm(name: string, world: DeclaredWorld): Plan {
  return planSwarm(world, {
    name,
    work: 60_000,
    setUp: ({ length }, random) => cluster(length, { logs: drawLogs(length, random) }),
  });
}

/**
 * Draws logs that a real cluster could have. Each is a part of one history, and may go on with
 * entries that an old leader has appended in vain.
 */
function drawLogs(nodeCount: number, random: Random): number[][] {
  if (random.chance(0.4)) return [];
  const entriesPerTermMax = random.pick([2, 2, 12, 120]);
  const drawEntries = (term: number): number[] =>
    Array(random.between(0, entriesPerTermMax)).fill(term);
  let term = 0;
  const history = Array.from(
    { length: random.between(1, 3) },
    () => drawEntries(term += drawByMagnitude(random, 1, 12)),
  ).flat();
  return Array.from({ length: nodeCount }, () => {
    const log = random.chance(0.4) ? history : history.slice(0, random.between(0, history.length));
    return log.length > 0 && random.chance(0.3) ? [...log, ...drawEntries(log.at(-1)!)] : log;
  });
}
