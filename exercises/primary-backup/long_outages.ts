import type { Command } from "./api.ts";
import { VIEW_SERVICE_ID } from "./view_service.ts";
import { WORLD } from "./world.ts";
import type { Adversary, Move } from "./adversary.ts";
import { failOver, recover, request, ROUND_MS, work } from "./moves.ts";

/** Duration of each third of an outage. The moves between them take some time, too. */
const THIRD_MS = WORLD.outageMsMax / 3 - 500;
/** Work after which a third ends early. Only programs with very short timers reach it. */
const THIRD_WORK_MAX = 1_500;

/** The moments at which a link fails, named after the work that is under way. */
const STAGES: Readonly<Record<string, Move>> = {
  "the first state": () => {},
  "a later state": (adversary) => beginTransfer(adversary, { keyCount: 2, steps: 0 }),
  "a large state": (adversary) => beginTransfer(adversary, { keyCount: 60, steps: 4 }),
  "a write": (adversary) => beginCommand(adversary, "append"),
  "a read": (adversary) => beginCommand(adversary, "get"),
};

export const OUTAGES: Readonly<Record<string, Move>> = {
  ...Object.fromEntries(
    Object.entries(STAGES).flatMap(([stage, begin]): [string, Move][] => [
      [`the link to the backup fails during ${stage}`, (adversary) => {
        begin(adversary);
        adversary.block("n2", "n3");
      }],
      [`the link from the backup fails during ${stage}`, (adversary) => {
        begin(adversary);
        adversary.block("n3", "n2");
      }],
    ]),
  ),
  "the backup doesn't learn of its view": (adversary) => {
    adversary.block(VIEW_SERVICE_ID, "n3");
    STAGES["a later state"](adversary);
  },
  "the primary doesn't learn that it was replaced": (adversary) => {
    beginCommand(adversary, "append");
    adversary.block(VIEW_SERVICE_ID, "n2");
    adversary.suspect("n2");
  },
  "the primary has no backup": (adversary) => {
    beginCommand(adversary, "append");
    adversary.block("n2", "n3");
    adversary.suspect("n3");
  },
};

/**
 * Plays one of the `OUTAGES`. Timers run and clients keep asking, so a server may build up a long
 * wait, a full queue or a flag. Some of that shows only at the next fault, or in its next role.
 */
export function playOutage(adversary: Adversary, begin: Move): void {
  begin(adversary);
  outlast(adversary);
  endOutage(adversary);
  loseMessages(adversary);
  endOutage(adversary);
  failOver(adversary);
  adversary.stabilize();
  loseMessages(adversary);
  endOutage(adversary);
}

/** The backup restarts, and the primary begins to copy this many keys to it. */
function beginTransfer(
  adversary: Adversary,
  { keyCount, steps }: { readonly keyCount: number; readonly steps: number },
): void {
  const { workload } = adversary;
  adversary.awaitAcknowledgment();
  for (let index = 0; index < keyCount && !workload.isFull; index++) {
    adversary.ask(workload.create("append", `k${index}`));
  }
  adversary.restart("n3");
  adversary.run(25, () => adversary.view.number > 1);
  adversary.runSteps(steps);
}

function beginCommand(adversary: Adversary, op: Command["op"]): void {
  adversary.awaitAcknowledgment();
  work(adversary, 2);
  adversary.send("n2", adversary.workload.create(op));
}

/** The clock stops at the last event, so a server that backs off has its longest wait ahead. */
function outlast(adversary: Adversary): void {
  const { world, random } = adversary;
  for (let third = 0; third < 3; third++) {
    for (let left = third * random.between(0, 2); left > 0; left--) request(adversary, "n2");
    const workMax = world.work + THIRD_WORK_MAX;
    adversary.run(THIRD_MS, () => world.work >= workMax);
  }
}

/** One link between the servers fails for a moment, with a command under way. */
function loseMessages(adversary: Adversary): void {
  const [from, to] = adversary.random.shuffle(adversary.servers);
  adversary.block(from, to);
  request(adversary);
  adversary.run(ROUND_MS);
}

/** The servers ping first. Otherwise the view would change, which resets most programs. */
function endOutage(adversary: Adversary): void {
  for (const server of adversary.servers) adversary.ping(server);
  adversary.run(25);
  adversary.unblock("lost");
  recover(adversary);
}
