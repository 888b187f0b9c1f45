/** The evidence that a run has for or against data surviving while all nodes were down. */
import { setTimeout as sleep } from "node:timers/promises";
import { checkHistory, type Proof } from "./check_history.ts";
import type { Call } from "./client.ts";
import type { Cluster, Outage } from "./cluster.ts";

/** Name of the client that reads old keys after an outage. */
const READER = "reader";
const POLL_MS = 50;

/** Reads confirmed writes again after each outage, until the signal aborts. */
export async function readBackAfterOutages(cluster: Cluster, signal: AbortSignal): Promise<void> {
  const { client, outages } = cluster;
  while (!signal.aborted) {
    const [outage, leader] = [outages.at(-1), cluster.leader];
    if (outage?.isReadBack === false && leader !== undefined) {
      const calls = await Promise.all(
        chooseKeys(client.history, outage)
          .map((key) => client.ask(READER, leader.id, { op: "get", key })),
      );
      outage.isReadBack = calls.every(({ answer }) => answer !== undefined);
      if (outage.isReadBack && calls.length > 0) {
        cluster.announce("Reads work again, after all nodes were down");
      }
    }
    await sleep(POLL_MS);
  }
}

/** Returns whether a client has read a value that can only have come from the nodes' files. */
export function hasReadFromFiles(history: readonly Call[], outages: readonly Outage[]): boolean {
  const callsByKey = [...Map.groupBy(history, ({ input }) => input.key).values()];
  return outages.some((outage) =>
    callsByKey.some((calls) => {
      // A key that was never written reads as 0.
      const read = calls.find(({ calledMs, output }) => calledMs > outage.atMs && output);
      if (read === undefined) return false;
      const writes = calls.filter((call) => isWrite(call) && call.calledAt < read.returnedAt);
      return writes.every((write) => isAnsweredBefore(write, outage));
    })
  );
}

/** Returns the outage that explains a proof: the answers fit if it has lost confirmed writes. */
export function findLossyOutage(
  { culprit }: Proof,
  history: readonly Call[],
  outages: readonly Outage[],
): Outage | undefined {
  const outage = outages.findLast(({ atMs }) => atMs < culprit.answer!.atMs);
  if (outage === undefined) return undefined;
  const calls = history.filter(({ input }) => input.key === culprit.input.key);
  const earlier = calls.filter((call) => isAnsweredBefore(call, outage));
  // A write without an answer may or may not take effect.
  const afterLoss = calls.flatMap((call) =>
    call.calledMs > outage.atMs ? [call] : isWrite(call) ? [{ ...call, returnedAt: Infinity }] : []
  );
  const isPossible = (part: readonly Call[]) => checkHistory(part).kind !== "not linearizable";
  return isPossible(earlier) && isPossible(afterLoss) ? outage : undefined;
}

/**
 * Returns the keys of the first confirmed write, and of each client's last one. The clients may still
 * be writing to the latest keys, which would hide a loss.
 */
function chooseKeys(history: readonly Call[], outage: Outage): string[] {
  const writes = history.filter((call) => isWrite(call) && isAnsweredBefore(call, outage));
  const lastWrites = new Map(writes.map((write) => [write.client, write])).values();
  return [...new Set([...writes.slice(0, 1), ...lastWrites].map(({ input }) => input.key))];
}

function isWrite({ input }: Call): boolean {
  return input.op !== "get";
}

function isAnsweredBefore({ answer }: Call, { atMs }: Outage): boolean {
  return answer !== undefined && answer.atMs <= atMs;
}
