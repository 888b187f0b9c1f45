// hidden: truthlab-hidden-7f3a
import { markProvided, type Plan, planWalks } from "@/engine/mod.ts";
import { Adversary } from "@/exercises/primary-backup/adversary.ts";
import { cluster } from "@/exercises/primary-backup/cluster.ts";
import { leaveCommandsOpen, recover, work } from "@/exercises/primary-backup/moves.ts";
import { WRAPPER } from "@/exercises/primary-backup/server_host.ts";

/** Creates runs in which a server crashes in the middle of its work, and never runs again. */
export function planLastingCrash(serverCount: number, runs: number): Plan {
  const scenario = cluster(serverCount);
  return planWalks(`one of ${serverCount} servers crashes for good`, {
    ...scenario,
    // A recovery restarts every node, so an empty one takes the server's place.
    spawn(context, program) {
      if (!context.load("incarnation")) return scenario.spawn(context, program);
      return markProvided({}, { ...WRAPPER, staysDown: true });
    },
    walk: (world, random) => crashForGood(new Adversary(world, random)),
  }, runs);
}

function crashForGood(adversary: Adversary): void {
  const { random, servers: [primary, backup] } = adversary;
  if (random.chance(0.8)) work(adversary, 2);
  leaveCommandsOpen(adversary);
  adversary.restart(adversary.isAcknowledged && random.chance(0.3) ? primary : backup);
  recover(adversary);
}
