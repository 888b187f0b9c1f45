import type { NodeId } from "@/engine/mod.ts";
import type { Command } from "./api.ts";
import { RECOVERED_WITHIN_MS } from "./cluster.ts";
import type { Adversary } from "./adversary.ts";
import { failOver, ROUND_MS } from "./moves.ts";

/** What the network loses of an exchange between the primary and its backup. */
type Loss = "replies" | "all" | "the first message" | "all but the first message";

/** The loss that leaves a server with writes that the other one lacks, and that server's role. */
const DEPARTURES: readonly (readonly [Loss, "primary" | "backup"])[] = [
  ["replies", "backup"],
  ["replies", "backup"],
  ["replies", "backup"],
  ["all", "primary"],
  ["all", "primary"],
  ["the first message", "backup"],
  ["all but the first message", "backup"],
];

/** The key of most writes. Appends to one key show in which order a server has them. */
const KEY = "k1";
const OTHER_KEY = "k2";

/**
 * A server leaves with writes that were never confirmed, and the store goes on without them. Then it
 * becomes the backup again, and takes over. It must have replaced all that it had, even if that looks
 * as new as the primary's state, or newer.
 */
export function bringBackOldState(adversary: Adversary): void {
  const { random, servers: [primary, backup, spare] } = adversary;
  const [loss, role] = random.pick(DEPARTURES);
  const [leaving, staying] = role === "backup" ? [backup, primary] : [primary, backup];
  adversary.awaitAcknowledgment();
  confirmWrites(adversary, 1, random.pick([KEY, OTHER_KEY]));
  const stranded = strandWrites(adversary, loss);
  // A primary that keeps its queue would pass the writes on, so it often fails before it can.
  const bothLeave = random.chance(role === "backup" ? 0.8 : 0.2);
  if (!bothLeave && random.chance(0.5)) adversary.suspect(spare);
  adversary.suspect(leaving);
  adversary.run(RECOVERED_WITHIN_MS, () => adversary.hasPrimaryAcknowledged);
  if (bothLeave) failOver(adversary);
  adversary.unblock("lost");
  const count = random.pick([0, 0, 1, stranded.length]);
  confirmWrites(adversary, count, random.pick([KEY, KEY, OTHER_KEY]));
  if (count > 0 && random.chance(0.4)) adversary.ask(...stranded);
  if (random.chance(0.05)) adversary.restart(leaving);
  takeOver(adversary, leaving, stranded);
  if (random.chance(0.4)) takeOver(adversary, staying, stranded);
}

function createWrite({ workload }: Adversary, key = KEY): Command {
  return workload.create("append", key, `+${workload.sent.length + 1}`);
}

function confirmWrites(adversary: Adversary, count: number, key = KEY): void {
  for (let left = count; left > 0 && !adversary.workload.isFull; left--) {
    adversary.ask(createWrite(adversary, key));
  }
}

/** Sends writes to the primary, and loses a part of their exchange with the backup. */
function strandWrites(adversary: Adversary, loss: Loss): Command[] {
  const { world, random, servers: [primary, backup] } = adversary;
  const count = random.pick(loss === "the first message" ? [2, 3] : [1, 1, 2, 4]);
  const writes = Array.from({ length: count }, () => createWrite(adversary));
  const [from, to] = loss === "replies" ? [backup, primary] : [primary, backup];
  adversary.send(primary, writes[0]);
  // If the backup polls, its first message must get through.
  const passesOne = loss === "all but the first message" || random.chance(0.1);
  adversary.blockAfter(from, to, { count: passesOne ? 1 : 0, withinMs: ROUND_MS });
  if (loss === "the first message") {
    adversary.run(25);
    adversary.unblock("lost");
    adversary.block(backup, primary);
  }
  for (const write of writes.slice(1)) adversary.send(primary, write);
  if (loss === "the first message") {
    // Only the newest message gets past the gap.
    const link = world.messagesOn(world.indexOf(primary), world.indexOf(backup));
    for (const message of [...link.values()].slice(0, -1)) adversary.holdBack(message);
  }
  adversary.run(25);
  adversary.block(primary, backup);
  return writes;
}

/** Makes a server the backup and then the primary, which gets reads and all writes again. */
function takeOver(adversary: Adversary, server: NodeId, stranded: readonly Command[]): void {
  const { random, workload } = adversary;
  adversary.ping(server);
  adversary.run(25);
  if (adversary.view.backup !== server) adversary.suspect(adversary.view.backup);
  adversary.awaitAcknowledgment();
  if (random.chance(0.25)) adversary.ask(...stranded);
  confirmWrites(adversary, random.pick([0, 1, 1, 3]));
  failOver(adversary);
  adversary.unblock("lost");
  const writes = workload.sent.filter(({ op }) => op !== "get");
  for (const command of [KEY, OTHER_KEY].map((key) => workload.create("get", key)).concat(writes)) {
    if (workload.room > 0) adversary.ask(command);
  }
}
