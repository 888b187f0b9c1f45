import type { Command } from "./api.ts";
import { ANSWERED_WITHIN_MS, RECOVERED_WITHIN_MS } from "./cluster.ts";
import { WORLD } from "./world.ts";
import type { Adversary } from "./adversary.ts";

const BATCH_SIZE = 5;
/** Time between two looks at the open commands. */
const POLL_MS = 100;

/**
 * One view gets as many commands as the limits allow, and the next one their retries. Each has its
 * deadline, so no counter may overflow and no buffer may fill up.
 */
export function serveLong(adversary: Adversary, op: Command["op"]): void {
  const commands = Array.from(
    { length: WORLD.commands.countMax },
    (_, index) => adversary.workload.create(op, `k${index % 100}`),
  );
  if (!serve(adversary, commands)) return;
  adversary.restart(adversary.view.primary);
  serve(adversary, commands);
}

/** Sends commands without any fault. Returns whether all were answered. */
function serve(adversary: Adversary, commands: readonly Command[]): boolean {
  const { open } = adversary.workload;
  adversary.settle(RECOVERED_WITHIN_MS);
  for (let at = 0; at < commands.length && open.size === 0; at += BATCH_SIZE) {
    for (const command of commands.slice(at, at + BATCH_SIZE)) {
      adversary.send(adversary.view.primary, command);
    }
    for (let ms = 0; ms < ANSWERED_WITHIN_MS && open.size > 0; ms += POLL_MS) {
      adversary.settle(POLL_MS);
    }
  }
  return open.size === 0;
}
