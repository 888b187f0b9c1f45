import type { NodeId, Plan } from "@/engine/mod.ts";
import { VIEW_SERVICE_ID } from "./view_service.ts";
import { type Adversary, type Move, planAttack } from "./adversary.ts";
import {
  audit,
  failOver,
  leaveCommandsOpen,
  request,
  retryElsewhere,
  ROUND_MS,
  work,
} from "./moves.ts";

// ---- Mistakes that need a rare order of events --------------------------------------------------

/** The old primary sleeps through its replacement, and then gets commands and old messages. */
export function wakeOldPrimary(adversary: Adversary): void {
  const { random, workload } = adversary;
  const [primary, backup] = adversary.servers;
  adversary.copyShare = 1;
  adversary.awaitAcknowledgment();
  if (random.chance(0.7)) work(adversary, 2);
  if (random.chance(0.5)) adversary.ask(...workload.createReads());
  adversary.freeze(primary, () => {
    adversary.suspect(primary);
    adversary.stabilize();
    work(adversary, 2);
    // An empty server can't tell from its own memory that the old view is over.
    if (random.chance(0.5)) {
      adversary.block(VIEW_SERVICE_ID, backup);
      adversary.restart(backup);
    }
    adversary.deliverLate(backup);
  });
  for (const command of workload.createReads()) adversary.send(primary, command);
  adversary.deliverLate(primary);
  adversary.run(ROUND_MS);
  request(adversary, primary);
  adversary.run(ROUND_MS);
  adversary.unblock("arrive");
  adversary.run(ROUND_MS);
  audit(adversary);
}

/** A backup is dropped without knowing it, with commands that the primary has not finished. */
export function askOldBackup(adversary: Adversary): void {
  const { random, servers: [, backup] } = adversary;
  adversary.awaitAcknowledgment();
  leaveCommandsOpen(adversary);
  askEverybody(adversary);
  adversary.block(VIEW_SERVICE_ID, backup);
  adversary.suspect(backup);
  adversary.run(25);
  work(adversary, 2);
  askEverybody(adversary);
  adversary.run(ROUND_MS);
  if (random.chance(0.5)) adversary.unblock("arrive");
  audit(adversary);
}

/** Sends one command to all servers: a retry of an open one, or a new read. */
function askEverybody(adversary: Adversary): void {
  const { random, workload, servers } = adversary;
  const retry = random.chance(0.5) ? [...workload.open.values()].at(-1) : undefined;
  const command = retry ?? (workload.isFull ? undefined : workload.create("get"));
  for (const server of random.shuffle(servers)) {
    if (command !== undefined && workload.mayAsk(server, command)) adversary.send(server, command);
  }
}

/** A server loses its role, and becomes the backup again. Messages from before then arrive. */
export function reuseBackup(adversary: Adversary): void {
  const { random, servers } = adversary;
  adversary.copyShare = 1;
  adversary.awaitAcknowledgment();
  work(adversary, 3);
  const leaving = random.pick([servers[0], servers[1], servers[1]]);
  if (random.chance(0.5)) leaveCommandsOpen(adversary);
  if (random.chance(0.3)) adversary.block(VIEW_SERVICE_ID, servers[0]);
  if (random.chance(0.3)) adversary.restart(leaving);
  else adversary.suspect(leaving);
  adversary.run(25);
  if (random.chance(0.7)) work(adversary, 2);
  adversary.unblock("late");
  const { primary } = adversary.view;
  const missesState = random.chance(0.4);
  if (missesState) adversary.block(primary, leaving);
  for (const server of [leaving, primary]) {
    adversary.ping(server);
    adversary.run(25);
  }
  if (!missesState) adversary.awaitAcknowledgment();
  if (!missesState && random.chance(0.5)) work(adversary, 2);
  if (random.chance(0.5)) adversary.block(primary, leaving);
  request(adversary);
  for (const server of random.shuffle(servers)) adversary.deliverLate(server);
  adversary.run(ROUND_MS);
  audit(adversary);
}

/** The primary is replaced in the middle of its work, which includes a state transfer. */
export function interruptPrimary(adversary: Adversary): void {
  const { random, view: { primary, backup } } = adversary;
  adversary.copyShare = random.pick([0, 1]);
  if (random.chance(0.5)) adversary.awaitAcknowledgment();
  for (let left = random.between(1, 4); left > 0; left--) {
    leaveCommandsOpen(adversary);
    if (random.chance(0.5)) adversary.unblock(random.pick(["arrive", "late"]));
    if (random.chance(0.4)) adversary.run(ROUND_MS);
    if (random.chance(0.5)) adversary.deliverLate(random.pick([primary, backup!]), 0.6);
  }
  audit(adversary);
}

/** A new backup misses the first messages of its view, gets later ones, and may take over. */
export function overtakeState(adversary: Adversary): void {
  const { random, servers: [primary, backup, spare] } = adversary;
  adversary.awaitAcknowledgment();
  work(adversary, 4);
  const [leaving, staying] = random.shuffle([primary, backup]);
  adversary.block(staying, spare);
  adversary.suspect(leaving);
  adversary.run(random.pick([25, ROUND_MS]));
  if (random.chance(0.3)) request(adversary);
  adversary.unblock("late");
  for (let left = random.between(1, 3); left > 0; left--) {
    request(adversary);
    adversary.runSteps(random.between(1, 4));
    if (random.chance(0.2)) adversary.deliverLate(spare);
  }
  audit(adversary);
}

/** Two servers take turns as the primary. Each leaves commands behind that no client retries. */
export function takeTurns(adversary: Adversary): void {
  const { random, workload } = adversary;
  adversary.copyShare = random.pick([0, 0.5]);
  adversary.awaitAcknowledgment();
  for (let left = random.between(2, 4); left > 0; left--) {
    if (workload.open.size < 3) leaveCommandsOpen(adversary);
    failOver(adversary);
    adversary.unblock(random.pick(["late", "lost"]));
    if (random.chance(0.3)) work(adversary, 1);
    adversary.stabilize();
    if (random.chance(0.7)) work(adversary, 2);
    if (random.chance(0.3)) adversary.deliverLate(pickServer(adversary));
  }
  audit(adversary);
}

/** A restarted server repeats its last life, and gets that life's replies instead of new ones. */
export function repeatLife(adversary: Adversary): void {
  adversary.copyShare = 1;
  for (let left = adversary.random.between(2, 3); left >= 0; left--) {
    adversary.stabilize();
    work(adversary, 1);
    const { primary, backup } = adversary.view;
    if (backup === null || !adversary.isAcknowledged) return;
    if (left === 0) adversary.block(backup, primary);
    adversary.restart(primary);
  }
  adversary.run(ROUND_MS);
  adversary.deliverLate(adversary.view.primary);
  audit(adversary);
}

/** View numbers get a second digit, while messages from the first views still arrive. */
export function changeViewsOften(adversary: Adversary): void {
  adversary.copyShare = 0.5;
  for (let round = 0; round < 12; round++) {
    adversary.stabilize();
    work(adversary, 1);
    if (round > 3) adversary.deliverLate(pickServer(adversary), 0.3);
    adversary.suspect(adversary.random.pick([adversary.view.primary, adversary.view.backup]));
  }
  adversary.stabilize();
  audit(adversary);
}

// ---- Random moves -------------------------------------------------------------------------------

function pickServer({ random, servers, view }: Adversary): NodeId {
  return random.pick(servers.concat(view.primary, view.backup ?? view.primary));
}

const MOVES: readonly Move[] = [
  request,
  leaveCommandsOpen,
  askEverybody,
  retryElsewhere,
  (adversary) => work(adversary, 1),
  (adversary) => adversary.listPrimaries().forEach((server) => request(adversary, server)),
  (adversary) => request(adversary, pickServer(adversary)),
  (adversary) => adversary.run(ROUND_MS),
  (adversary) => adversary.block(pickServer(adversary), pickServer(adversary)),
  (adversary) => adversary.block(VIEW_SERVICE_ID, pickServer(adversary)),
  (adversary) => adversary.unblock("arrive"),
  (adversary) => adversary.unblock("late"),
  (adversary) => adversary.unblock("lost"),
  (adversary) => adversary.deliverLate(pickServer(adversary), adversary.random.pick([0.3, 1])),
  (adversary) => adversary.suspect(adversary.view.primary),
  (adversary) => adversary.suspect(adversary.view.backup),
  (adversary) => adversary.ping(pickServer(adversary)),
  (adversary) => adversary.servers.forEach((server) => adversary.ping(server)),
  (adversary) => {
    const server = pickServer(adversary);
    const { view, isAcknowledged } = adversary;
    const canTakeOver = isAcknowledged && view.backup !== null;
    if (server !== view.primary || canTakeOver) adversary.restart(server);
  },
];

/** Makes random moves. Each run prefers some of them, and leaves others out. */
function moveAtRandom(adversary: Adversary): void {
  const { random } = adversary;
  const moves = MOVES.flatMap((move) => Array<Move>(random.pick([0, 1, 1, 3])).fill(move));
  moves.unshift(request);
  adversary.copyShare = random.pick([0, 0.3, 1]);
  if (random.chance(0.7)) adversary.awaitAcknowledgment();
  for (let left = random.between(4, 30); left > 0; left--) {
    random.pick(moves)(adversary);
    adversary.runSteps(random.pick([0, 1, 2, 4, 8]));
  }
}

export function planMoves(name: string, serverCount: number, runs: number, end: Move): Plan {
  return planAttack(name, serverCount, runs, (adversary) => {
    moveAtRandom(adversary);
    end(adversary);
  });
}
