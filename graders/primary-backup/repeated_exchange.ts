// hidden: truthlab-hidden-7f3a
import { drawByMagnitude } from "@/engine/mod.ts";
import type { Adversary } from "@/exercises/primary-backup/adversary.ts";
import { recover, request, ROUND_MS, work } from "@/exercises/primary-backup/moves.ts";

/** Leaves room for the rest of the run within the world's longest outage. */
const LONG_LOSS_MS_MAX = 50_000;

/**
 * Two servers repeat a transfer or a command. One of its stages is lost, while the messages of the
 * first time arrive again. Then the faults end, without a new view that would start all over.
 */
export function repeatExchange(adversary: Adversary): void {
  const { random, servers } = adversary;
  adversary.copyShare = 1;
  adversary.awaitAcknowledgment();
  work(adversary, 3);
  for (let left = random.pick([0, 1, 1, 2]); left > 0; left--) {
    adversary.stabilize();
    if (random.chance(0.3)) request(adversary);
    const leaving = random.pick(servers);
    if (random.chance(0.3)) adversary.restart(leaving);
    else adversary.suspect(leaving);
    adversary.run(25);
    adversary.ping(leaving);
    adversary.run(25, () => adversary.view.backup !== null);
  }
  adversary.copyShare = 0;
  for (let left = random.between(0, 2); left > 0; left--) request(adversary);
  const [from, to] = random.shuffle(servers);
  adversary.blockAfter(from, to, { count: random.pick([0, 0, 1, 2]), withinMs: ROUND_MS });
  adversary.run(random.pick([25, ROUND_MS]));
  if (random.chance(0.1)) adversary.run(drawByMagnitude(random, 2_000, LONG_LOSS_MS_MAX));
  if (random.chance(0.5)) request(adversary);
  adversary.deliverLate();
  // Otherwise the view service's timeouts would be overdue.
  for (const server of servers) adversary.ping(server);
  adversary.run(25);
  adversary.unblock("lost");
  recover(adversary);
}
