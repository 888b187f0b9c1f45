import { ANSWERED_WITHIN_MS, RECOVERED_WITHIN_MS } from "./cluster.ts";
import type { Adversary } from "./adversary.ts";

/** Time for a round trip and one retry in most programs. */
export const ROUND_MS = 130;

/** Sends a new command or a retry to a server. */
export function request(adversary: Adversary, server = adversary.view.primary): void {
  adversary.send(server, adversary.workload.draw(server, 0.25));
}

/** Has the primary confirm up to `countMax` commands, one after the other. */
export function work(adversary: Adversary, countMax: number): void {
  for (let left = adversary.random.between(1, countMax); left > 0; left--) {
    adversary.ask(adversary.workload.draw(adversary.view.primary, 0));
  }
}

/** Replaces the primary, if its backup may take over. Nothing more from it reaches the backup. */
export function failOver(adversary: Adversary): void {
  const { primary, backup } = adversary.view;
  if (backup === null) return;
  adversary.block(primary, backup);
  adversary.run(25);
  adversary.suspect(primary);
  adversary.run(15);
}

/** Shows what the backup has: it takes over, and gets reads, retries and reads again. */
export function audit(adversary: Adversary): void {
  const { workload } = adversary;
  failOver(adversary);
  if (workload.open.size > 0 && adversary.random.chance(0.5)) retryElsewhere(adversary);
  adversary.unblock("late");
  adversary.stabilize();
  if (!adversary.listPrimaries().includes(adversary.view.primary)) return;
  adversary.ask(...workload.createReads());
  adversary.ask(...workload.listRetries());
  adversary.ask(...workload.createReads());
}

/**
 * Retries the open commands at all servers but the primary. They may have learned of its view, but
 * get nothing from it, so a replaced primary still has its old state.
 */
export function retryElsewhere(adversary: Adversary): void {
  const { random, workload, view: { primary } } = adversary;
  const others = adversary.servers.filter((server) => server !== primary);
  for (const server of others) {
    adversary.block(primary, server);
    if (random.chance(0.8)) adversary.ping(server);
  }
  adversary.run(25);
  for (const command of [...workload.open.values()]) {
    for (const server of others) {
      if (workload.mayAsk(server, command)) adversary.send(server, command);
    }
  }
  adversary.run(25);
}

/** Ends all faults, and expects answers. */
export function recover(adversary: Adversary): void {
  const { workload, random } = adversary;
  if (random.chance(0.5)) adversary.unblock("lost");
  adversary.settle(RECOVERED_WITHIN_MS);
  const { primary } = adversary.view;
  const retries = random.chance(0.7) ? workload.listRetries() : [];
  for (const command of retries) adversary.send(primary, command);
  const fresh = workload.createLastCommands();
  for (const command of fresh) adversary.send(primary, command);
  adversary.settle(200);
  const isWaiting = retries.concat(fresh).some(({ id }) => workload.open.has(id));
  if (isWaiting) adversary.settle(ANSWERED_WITHIN_MS - 200);
}

/** Sends a few commands, of which the backup gets only some, or whose replies are held. */
export function leaveCommandsOpen(adversary: Adversary): void {
  const { random, view: { primary, backup } } = adversary;
  if (backup === null) return;
  for (let left = random.between(1, 3); left > 0; left--) {
    if (random.chance(0.6)) adversary.block(primary, backup);
    else {
      adversary.unblock("late");
      if (random.chance(0.5)) adversary.block(backup, primary);
    }
    request(adversary);
    adversary.runSteps(random.between(1, 3));
  }
}
