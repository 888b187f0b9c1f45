import { OUTAGE_MS_MAX } from "../declared_world.ts";
import { planWalks } from "../schedulers/plan_walks.ts";
import { runScript } from "../schedulers/script.ts";
import type { Plan } from "../suite.ts";
import { Random } from "../world/random.ts";
import { CommandDraws } from "./command_draws.ts";
import type { Service } from "./service.ts";
import { formatPause } from "./translate_example.ts";

/** Work after which an outage ends early: five minutes of two messages every 50 ms. */
const OUTAGE_WORK_MAX = 20_000;
const STEP_MS = 1_000;
/** Each of the first few updates gets a run of its own. */
const UPDATES_MAX = 4;

/**
 * Plans runs in which one node is cut off or down for as long as the limits allow. They catch what a program
 * forgets after a while, such as a removal, an answer or a peer.
 */
export function planLongOutages(service: Service): Plan[] {
  const { description, world } = service;
  const { nodes } = service.createCluster();
  const mayCut = world.faults.includes("partition");
  if (nodes.length === 1 || !(mayCut || world.faults.includes("crash"))) return [];
  const [last, others] = [nodes.at(-1), nodes.slice(0, -1).join(" ")];
  const draws = new CommandDraws(description, new Random(1, "long outages"));
  const updates = draws.updates.slice(0, UPDATES_MAX);
  const send = (node: string | undefined, op: string): string =>
    `command ${node} ${JSON.stringify(draws.drawAlike(op))}`;
  const missed = updates.map((op) =>
    planOutage(service, `a node misses ${op} for minutes`, [
      ...updates.filter((other) => other !== op)
        .flatMap((other) => [send("n1", other), formatPause(service)]),
      `settle ${description.answersWithinMs}ms`,
      mayCut ? `partition ${others} | ${last}` : `crash ${last}`,
      send("n1", op),
    ])
  );
  if (!mayCut) return missed;
  const deaf = [`cut ${others} > ${last}`, send(last, updates[0])];
  return [...missed, planOutage(service, "a node hears nothing for minutes", deaf)];
}

/** A script's `linger` would pause busy nodes, which the service's faults may not allow. */
function planOutage(service: Service, name: string, lines: readonly string[]): Plan {
  return planWalks(name, {
    ...service.createCluster(),
    walk(world) {
      runScript(world, lines.join("\n"));
      for (let ms = 0; ms < OUTAGE_MS_MAX && world.work < OUTAGE_WORK_MAX; ms += STEP_MS) {
        runScript(world, `run ${STEP_MS}ms`);
      }
      // Otherwise, the run could end with a crash that hides what the nodes remember.
      runScript(world, "settle");
    },
  }, 1);
}
