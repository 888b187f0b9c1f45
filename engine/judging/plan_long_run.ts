import { planWalks } from "../schedulers/plan_walks.ts";
import { skipIfTooLarge } from "../schedulers/skip_if_too_large.ts";
import type { Plan, Scenario } from "../suite.ts";
import type { Data, NodeId } from "../types.ts";

interface LongRunCommand {
  readonly node: NodeId;
  /** Default: c1, c2 and so on. */
  readonly id?: string;
  readonly client: string;
  readonly body: Data;
}

/** Time between two commands, which is longer than the usual delay of a message. */
const GAP_MS = 12;
const STEPS_PER_COMMAND_MAX = 10;

/**
 * Creates a plan with one run of these commands, in a row. If its last event contradicts its first,
 * any monitor with a limited memory misses that. A swarm has too few long runs to be sure of it.
 */
export function planLongRun(
  name: string,
  cluster: Pick<Scenario, "nodes" | "spawn" | "faults">,
  commands: readonly LongRunCommand[],
): Plan {
  const planned = commands.map(({ node, id, client, body }, index) => ({
    atMs: GAP_MS * index,
    node,
    command: { id: id ?? `c${index + 1}`, client, body: body as never },
  }));
  const stepsMax = STEPS_PER_COMMAND_MAX * commands.length;
  return skipIfTooLarge(planWalks(name, { ...cluster, stepsMax, commands: () => planned }, 1));
}
