import { RECOVERED_WITHIN_MS } from "./cluster.ts";
import type { Command } from "./api.ts";
import { WORLD } from "./world.ts";
import type { Adversary } from "./adversary.ts";
import { audit, failOver, leaveCommandsOpen, recover, request, ROUND_MS, work } from "./moves.ts";

/** Number of commands for a large state and the reads of its keys. The rest is for other moves. */
const STATE_COMMANDS_MAX = WORLD.commands.countMax - 25;
/** Number of commands that are sent together while a state is built or checked. */
const BATCH_SIZE = 5;

/** A server fails at the moment of an answer, while other commands are still under way. */
export function failAfterAnswer(adversary: Adversary): void {
  const { random, workload, servers: [primary, backup] } = adversary;
  adversary.awaitAcknowledgment();
  if (random.chance(0.3)) work(adversary, 2);
  disturbNetwork(adversary);
  const count = Math.min(workload.room, random.pick([2, 2, 3, 4, WORLD.commands.backlogMax]));
  const readShare = random.pick([0, 0.4]);
  const isBurst = random.chance(0.6);
  for (let left = count; left > 0; left--) {
    const op = random.chance(readShare) ? "get" : random.pick(["append", "append", "put"] as const);
    adversary.send(primary, workload.create(op));
    if (!isBurst) adversary.runSteps(random.between(0, 2));
  }
  const openCount = random.between(0, Math.max(0, workload.open.size - 1));
  runUntil(adversary, () => workload.open.size <= openCount);
  if (random.chance(0.15)) {
    adversary.block(backup, primary);
    adversary.suspect(backup);
  }
  audit(adversary);
}

/** Primaries fail, one after the other, at the moment when they acknowledge their views. */
export function failAfterTransfer(adversary: Adversary, writeCounts: [number, number]): void {
  const { random, workload } = adversary;
  const writes = buildState(adversary, random.between(...writeCounts));
  // Building a state takes longer than copying it, so a large one is copied several times.
  for (let left = writes.length > 30 ? 4 : 1; left > 0; left--) {
    beginTransfer(adversary);
    const { backup } = adversary.view;
    if (backup === null) break;
    if (random.chance(0.3)) {
      adversary.runSteps(random.between(1, 8), () => adversary.hasPrimaryAcknowledged);
      if (random.chance(0.5)) request(adversary);
      else adversary.restart(backup);
      adversary.run(25, () => !adversary.hasPrimaryAcknowledged);
    }
    runUntil(adversary, () => adversary.hasPrimaryAcknowledged);
    if (random.chance(0.3) && !workload.isFull) {
      // Late parts of the state must not undo newer writes.
      adversary.ask(
        ...[random.pick(writes), writes.at(-1)!].map(({ key }) => workload.create("append", key)),
      );
      adversary.deliverLate(backup);
    }
    failOver(adversary);
    adversary.unblock("late");
  }
  auditState(adversary, writes);
}

/** The faults end in the middle of a large transfer, after some of its messages were lost. */
export function recoverFromTransfer(adversary: Adversary): void {
  const { random } = adversary;
  buildState(adversary, random.between(110, 270));
  beginTransfer(adversary);
  adversary.runSteps(random.between(4, 10));
  for (const server of adversary.servers) adversary.block(server, adversary.view.primary);
  adversary.run(ROUND_MS);
  adversary.unblock("lost");
  recover(adversary);
}

/** Copies of a view's first messages arrive after each of many commands. Numbers must not wrap. */
export function repeatOldMessages(adversary: Adversary): void {
  const { workload, servers: [, backup] } = adversary;
  const writes: Command[] = [];
  adversary.awaitAcknowledgment();
  while (writes.length < 260 && !workload.isFull) {
    const write = workload.create("append", `k${writes.length % 20}`, `+${writes.length}`);
    adversary.copyShare = writes.push(write) === 1 ? 1 : 0;
    adversary.ask(write);
    adversary.copyShare = 1;
    adversary.deliverLate(backup);
  }
  adversary.copyShare = 0;
  failOver(adversary);
  auditState(adversary, writes);
}

/** Has writes confirmed, and leaves the primary without a backup. */
function buildState(adversary: Adversary, count: number): Command[] {
  const { random, workload } = adversary;
  const wanted = Math.ceil(count / random.pick([1, 1, 2, 10]));
  const keyCount = Math.min(wanted, STATE_COMMANDS_MAX - count);
  const writes = Array.from(
    { length: count },
    (_, index) => workload.create("append", `k${index % keyCount}`, `+${index}`),
  );
  const sharedCount = random.pick([0, 0, random.between(0, Math.min(count, 60))]);
  adversary.awaitAcknowledgment();
  askInBatches(adversary, writes.slice(0, sharedCount));
  if (random.chance(0.3)) {
    leaveCommandsOpen(adversary);
    failOver(adversary);
    adversary.unblock("late");
  } else adversary.suspect(adversary.view.backup);
  adversary.run(25);
  askInBatches(adversary, writes.slice(sharedCount));
  return writes;
}

function beginTransfer(adversary: Adversary): void {
  disturbNetwork(adversary);
  for (const server of adversary.servers) adversary.ping(server);
  adversary.run(25, () => adversary.view.backup !== null);
}

function disturbNetwork(adversary: Adversary): void {
  adversary.lateShare = adversary.random.pick([0, 0.2, 0.4]);
  adversary.copyShare = adversary.random.pick([0, 1]);
}

/** Runs with late and duplicated messages up to the first step at which a condition holds. */
function runUntil(adversary: Adversary, isDone: () => boolean): void {
  const { random, servers } = adversary;
  for (let left = 30; left > 0 && !isDone(); left--) {
    if (random.chance(0.5)) adversary.deliverLate(random.pick(servers), 0.3);
    adversary.runSteps(random.between(1, 3), isDone);
  }
  adversary.lateShare = 0;
  adversary.run(RECOVERED_WITHIN_MS, isDone);
  adversary.copyShare = 0;
}

/** Shows all that the primary has: each key's value, each write's answer. */
function auditState(adversary: Adversary, writes: readonly Command[]): void {
  const { workload } = adversary;
  const keys = new Set([...writes.map(({ key }) => key), ...workload.keys]);
  askInBatches(adversary, [...keys].map((key) => workload.create("get", key)));
  askInBatches(adversary, writes);
}

/** Stops if the backlog has no more room. */
function askInBatches(adversary: Adversary, commands: readonly Command[]): void {
  for (
    let at = 0;
    at < commands.length && adversary.workload.room >= BATCH_SIZE;
    at += BATCH_SIZE
  ) {
    adversary.ask(...commands.slice(at, at + BATCH_SIZE));
  }
}
