// hidden: truthlab-hidden-7f3a
import { type Plan, planSwarm } from "@/engine/mod.ts";
import { createCluster } from "@/exercises/sharded-store/cluster.ts";
import { CONFIGS_MAX, SHARDS_MAX, WORLD } from "@/exercises/sharded-store/world.ts";
import { Workload } from "@/exercises/sharded-store/workload.ts";
import { OpenWrites } from "./open_writes.ts";

/** Number of commands that a run leaves for the reads and writes after its recovery. */
const LAST_COMMANDS_MAX = 10;

export const SWARM_PLAN: Plan = planSwarm(
  {
    ...WORLD,
    commands: { ...WORLD.commands, countMax: WORLD.commands.countMax - LAST_COMMANDS_MAX },
  },
  {
    work: 110_000,
    setUp([, ...groups], random) {
      const length = random.pick([1, 2, 2, 3, 4, SHARDS_MAX]);
      return createCluster(groups, Array.from({ length }, () => random.pick(groups)));
    },
    createClients({ scenario, random, values, commandCount }) {
      const workload = new Workload(scenario, random, values);
      const moveShare = Math.min(random.pick([0.25, 0.5]), CONFIGS_MAX / commandCount);
      const openWrites = new OpenWrites();
      return {
        next: () => openWrites.limit(workload.next(moveShare)),
        observe: (_, seen) => openWrites.observe(seen),
        afterRecovery: () =>
          [
            ...workload.retrySome(),
            ...workload.readAll(),
            ...random.chance(0.5) ? workload.writeAll() : [],
          ].map((order) => openWrites.limit(order)),
      };
    },
    recovery: { steadyCommandsMax: 24 },
  },
);
