import { setTimeout as sleep } from "node:timers/promises";
import { checkHistory } from "./check_history.ts";
import type { Cluster } from "./cluster.ts";
import { countEntries } from "./protocol.ts";

const POLL_MS = 20;
/** Maximum time for each stage: enough for a slow machine to start a process. */
const STAGE_MS_MAX = 60_000;
/** Number of answers between a recovery and the next kill. */
const ANSWERS_PER_ROUND = 30;

/** A condition that a run waits for, with a sentence to print if it is not met. */
type Stage = [problem: string, isDone: () => boolean];

/**
 * Kills the leader again and again, while clients work. Restarts it once writes work again, and
 * lets it catch up. Ends early if a node fails or the signal aborts.
 *
 * @returns a sentence about what did not happen, if the cluster got stuck.
 */
export function killLeaders(
  cluster: Cluster,
  killCount: number,
  signal?: AbortSignal,
): Promise<string | undefined> {
  return play(cluster, listLeaderStages(cluster, killCount), signal);
}

/**
 * Kills and restarts all nodes at once, and goes on like `killLeaders` unless data was lost. In the
 * other order, a node that forgets its log may just fail to catch up, which proves nothing.
 */
export function killAllThenLeaders(
  cluster: Cluster,
  killCount: number,
  signal: AbortSignal,
): Promise<string | undefined> {
  return play(cluster, listAllStages(cluster, killCount), signal);
}

async function play(
  cluster: Cluster,
  stages: Iterable<Stage>,
  signal: AbortSignal | undefined,
): Promise<string | undefined> {
  for (const [problem, isDone] of stages) {
    const deadlineMs = cluster.now() + STAGE_MS_MAX;
    while (!isDone()) {
      if (signal?.aborted || cluster.failure !== undefined) return;
      if (cluster.now() > deadlineMs) return `${problem} within ${STAGE_MS_MAX / 1000} seconds.`;
      await sleep(POLL_MS);
    }
  }
}

function* listAllStages(cluster: Cluster, killCount: number): Generator<Stage> {
  yield expectAnswers(cluster);
  cluster.killAll();
  cluster.restart();
  yield [
    "After all nodes were killed and restarted, no read was answered",
    () => cluster.outages.at(-1)!.isReadBack,
  ];
  if (checkHistory(cluster.client.history).kind === "not linearizable") return;
  yield* listLeaderStages(cluster, killCount);
}

function* listLeaderStages(cluster: Cluster, killCount: number): Generator<Stage> {
  const { nodes, kills } = cluster;
  while (true) {
    yield expectAnswers(cluster);
    if (kills.length >= killCount) return;
    yield ["No leader was elected", () => cluster.leader !== undefined];
    cluster.killLeader();
    yield ["No write followed the kill", () => kills.at(-1)!.failoverMs !== undefined];
    const { entryCount } = cluster;
    cluster.restart();
    yield [
      "The restarted node did not catch up",
      () => nodes.every(({ status }) => countEntries(status) >= entryCount),
    ];
  }
}

function expectAnswers({ client }: Cluster): Stage {
  const answeredCount = client.answeredCount + ANSWERS_PER_ROUND;
  return ["The clients did not get enough answers", () => client.answeredCount >= answeredCount];
}
