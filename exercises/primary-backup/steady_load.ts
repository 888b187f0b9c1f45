import { type Plan, planWalks } from "@/engine/mod.ts";
import type { Command } from "./api.ts";
import { ANSWERED_WITHIN_MS, cluster, RECOVERED_WITHIN_MS } from "./cluster.ts";
import { Adversary } from "./adversary.ts";

/** The longest time that the task allows a message without faults. */
const DELAY_MS = 30;
/** Time between two commands: a third of a round trip. */
const GAP_MS = 20;
const OPEN_COMMANDS_MAX = 5;

export function planSteadyLoad(name: string, op: Command["op"]): Plan {
  return planWalks(name, {
    ...cluster(2),
    faults: { delayMs: [DELAY_MS, DELAY_MS] },
    walk: (world, random) => serveAmongOthers(new Adversary(world, random), op),
  }, 1);
}

/**
 * One command waits among a steady load of another kind. On a slow network some of those are always
 * open, so a server can neither wait for a quiet moment nor serve the newest first.
 */
function serveAmongOthers(adversary: Adversary, op: Command["op"]): void {
  const { workload } = adversary;
  const send = (kind: Command["op"]) => {
    const command = workload.create(kind);
    adversary.send(adversary.view.primary, command);
    return command;
  };
  const load = (forMs: number, isDone: () => boolean) => {
    for (let ms = 0; ms < forMs && !isDone(); ms += GAP_MS) {
      if (workload.open.size < OPEN_COMMANDS_MAX) send(op === "get" ? "append" : "get");
      adversary.settle(GAP_MS);
    }
  };
  adversary.settle(RECOVERED_WITHIN_MS);
  load(2 * GAP_MS, () => false);
  const { id } = send(op);
  load(ANSWERED_WITHIN_MS, () => !workload.open.has(id));
}
