import { hasUniqueValues } from "../declared_world.ts";
import type { Ending } from "../suite.ts";
import type { Clients } from "../types.ts";
import { isStandIn } from "../with_stand_ins.ts";
import { Random } from "../world/random.ts";
import type { RunEnding, World } from "../world/world.ts";
import { Closing } from "./closing.ts";
import { sendLast } from "./send_last.ts";
import { CommandSource } from "./swarm/clients.ts";

/**
 * Creates the end of a run without clients of its own, such as a script's. All faults end, the cluster
 * gets the task's deadline, and it must serve a new command. A run whose faults have not ended yet may
 * first get one more. A run whose scripted peers have spoken stays as it is: they may have said what no
 * real node would, and they answer nothing.
 */
export function createEnding(ending: Ending, seed: number): RunEnding {
  const random = new Random(seed, `end of ${ending.planName}`);
  const close = (world: World, run: (closing: Closing, hasLeaders: boolean) => void): void => {
    const bodies = world.commands.map(({ command }) => command.body);
    const clients = ending.createClients?.({ random, nodes: world.nodes, bodies }) ??
      repeatLastCommand(world, ending);
    const commands = new CommandSource(world, random, Infinity, () => clients);
    world.watch(commands, () => run(new Closing(world, ending, commands), commands.hasLeaders));
  };
  return {
    patienceMs: ending.isHard ? ending.recoveryMs : 0,
    recover: (world) => close(world, (closing) => closing.recover()),
    end(world) {
      if (ending.isOnRequest) return;
      if (world.nodes.some((_, node) => isStandIn(world, node) && world.countSent(node) > 0)) {
        return;
      }
      close(world, (closing, hasLeaders) => {
        // A script that has stopped may have been about to end its faults.
        if (world.currentCalm === undefined && world.miss === undefined) {
          closing.addLastFault(random);
        }
        const mayBeBrief = ending.isHard && hasLeaders && closing.findLateCommand() === undefined;
        if (!mayBeBrief || !closing.servesSoon()) closing.recover();
      });
    },
  };
}

function repeatLastCommand(world: World, ending: Ending): Clients {
  const last = world.commands.findLast(({ node }) => !isStandIn(world, world.indexOf(node)));
  if (last === undefined || hasUniqueValues(ending.world)) return sendLast();
  return sendLast({ node: last.node, client: last.command.client, body: last.command.body });
}
