import { setTimeout as sleep } from "node:timers/promises";
import type { Request } from "./client.ts";
import type { Cluster } from "./cluster.ts";
import { NODES } from "./protocol.ts";

export const CLIENT_COUNT = 4;
/** Mean pause between two commands of a client: with an empty log, and at most. */
const PAUSE_MS = { first: 200, last: 5_000 };
/** Length of the log at which the pause has doubled. */
const DOUBLING_ENTRY_COUNT = 250;
/** Number of commands after which the clients move on to a new key. This keeps proofs short. */
const COMMANDS_PER_KEY = 12;
/** Share of the reads that go back to an earlier key, to find writes that were lost later. */
const OLD_READ_SHARE = 0.2;
/** Share of the writes that are sent again after their answer, as if that had been lost. */
const REPEATED_WRITE_SHARE = 0.2;

/** Reads and writes at random nodes, until the signal aborts. */
export async function runBackgroundClients(cluster: Cluster, signal: AbortSignal): Promise<void> {
  const { client } = cluster;
  let commandCount = 0;
  await Promise.all(Array.from({ length: CLIENT_COUNT }, async (_, index) => {
    while (!signal.aborted) {
      const node = NODES[drawBelow(NODES.length)];
      const call = await client.ask(`client ${index + 1}`, node, drawRequest(++commandCount));
      await pause(cluster, signal);
      const isRepeated = call.input.op !== "get" && Math.random() < REPEATED_WRITE_SHARE;
      if (isRepeated && !signal.aborted) client.send(call, NODES);
    }
  }));
}

/**
 * Returns the mean pause between two commands of a client. It grows with the log, since many Rafts
 * save all of it for each command, and that must take much less than an election timeout.
 */
export function computePauseMs(entryCount: number): number {
  return Math.min(PAUSE_MS.first * (1 + (entryCount / DOUBLING_ENTRY_COUNT) ** 2), PAUSE_MS.last);
}

/** Pauses for a random time. Hurries after a kill, or the pause would count as failover time. */
async function pause(cluster: Cluster, signal: AbortSignal): Promise<void> {
  const factor = 2 * Math.random();
  const endMs = cluster.now() + factor * computePauseMs(cluster.entryCount);
  const isFailingOver = () => cluster.kills.some(({ failoverMs }) => failoverMs === undefined);
  do {
    const stepMs = Math.max(0, Math.min(factor * PAUSE_MS.first, endMs - cluster.now()));
    await sleep(stepMs, undefined, { signal }).catch(() => {});
  } while (cluster.now() < endMs && !isFailingOver() && !signal.aborted);
}

/** Keys take turns: clients only add to a counter, and only put new values into a register. */
function drawRequest(commandNumber: number): Request {
  const keyNumber = Math.ceil(commandNumber / COMMANDS_PER_KEY);
  if (Math.random() < 0.5) {
    const isOld = Math.random() < OLD_READ_SHARE;
    return { op: "get", key: nameKey(isOld ? 1 + drawBelow(keyNumber) : keyNumber) };
  }
  const key = nameKey(keyNumber);
  return isCounter(keyNumber)
    ? { op: "add", key, amount: 1 }
    : { op: "put", key, value: commandNumber };
}

function isCounter(keyNumber: number): boolean {
  return keyNumber % 2 === 1;
}

function nameKey(keyNumber: number): string {
  return `${isCounter(keyNumber) ? "likes" : "price"}-${keyNumber}`;
}

function drawBelow(limit: number): number {
  return Math.floor(Math.random() * limit);
}
