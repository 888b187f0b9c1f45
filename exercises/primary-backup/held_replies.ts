import type { NodeId } from "@/engine/mod.ts";
import type { Command } from "./api.ts";
import type { Adversary } from "./adversary.ts";
import { audit, ROUND_MS, work } from "./moves.ts";

/**
 * The backup's replies are still on their way when it takes over and confirms a write. They reach
 * the old primary among new commands, for which they prove nothing.
 */
export function holdReplies(adversary: Adversary): void {
  const { random, workload, servers: [primary] } = adversary;
  const [key] = workload.keys;
  collectReplies(adversary, key);
  const takeOver = () => {
    adversary.suspect(primary);
    adversary.run(25);
    adversary.ask(workload.create(random.pick(["put", "append"]), key));
  };
  if (random.chance(0.5)) adversary.freeze(primary, takeOver);
  else takeOver();
  if (random.chance(0.3)) adversary.skew(primary, -random.pick([1_000, 3_600_000]));
  adversary.copyShare = 0;
  askOldPrimary(adversary, primary, key);
  if (random.chance(0.7)) return;
  // What the old primary still owes its clients must not come out when it gets a role again.
  adversary.unblock("late");
  adversary.stabilize();
  audit(adversary);
}

/** Leaves replies in the network: copies of those to finished commands, and some to open ones. */
function collectReplies(adversary: Adversary, key: string): void {
  const { random, workload, servers: [primary, backup] } = adversary;
  adversary.copyShare = random.pick([0, 1]);
  adversary.awaitAcknowledgment();
  if (random.chance(0.5)) work(adversary, 2);
  if (random.chance(0.4)) adversary.ask(workload.create("get", key));
  if (random.chance(0.2)) {
    adversary.restart(backup);
    adversary.stabilize();
  }
  // If the backup polls, its first message must get through.
  const blocksFirst = random.chance(0.6);
  if (blocksFirst) adversary.block(backup, primary);
  for (let left = random.pick([0, 1, 1, 1, 2, 3]); left > 0; left--) {
    adversary.send(primary, workload.create(random.pick(["get", "get", "append"]), key));
    adversary.runSteps(random.between(0, 4));
  }
  adversary.block(backup, primary);
  adversary.run(random.pick([25, ROUND_MS, 2 * ROUND_MS]));
}

function askOldPrimary(adversary: Adversary, primary: NodeId, key: string): void {
  const { random, workload } = adversary;
  const earlier = [...workload.sent];
  adversary.unblock("late");
  for (let left = random.between(1, 4); left > 0 && !workload.isFull; left--) {
    const command = drawCommand(adversary, key, earlier);
    if (workload.mayAsk(primary, command)) adversary.send(primary, command);
    if (random.chance(0.2)) adversary.deliverLate(primary, 0.5);
    if (random.chance(0.1)) adversary.run(ROUND_MS);
  }
  adversary.deliverLate(primary);
  adversary.run(ROUND_MS);
}

/** Returns a new command, or a retry of an earlier one. */
function drawCommand(adversary: Adversary, key: string, earlier: readonly Command[]): Command {
  const { random, workload } = adversary;
  if (random.chance(0.6)) return workload.create(random.chance(0.85) ? "get" : "append", key);
  const open = earlier.filter(({ id }) => workload.open.has(id));
  return random.pick(open.length > 0 && random.chance(0.6) ? open : earlier);
}
