/** Measures the solution of raft-kv, as `deno task real` runs it. */
import { setTimeout as sleep } from "node:timers/promises";
import { checkHistory } from "@/tools/real/check_history.ts";
import { checkoutNodeCommand } from "@/tools/real/checkout_node_command.ts";
import { Cluster } from "@/tools/real/cluster.ts";
import { killLeaders } from "@/tools/real/kill_leaders.ts";
import { LOOPBACK } from "@/tools/real/protocol.ts";
import { OPERATIONS_MAX, serveHttp } from "@/tools/real/serve_http.ts";
import { type HttpStore, isAnswered, runLoad } from "./http_load.ts";

const START_MS_MAX = 60_000;
const POLL_MS = 20;

/** Kills leaders under full load. Returns the milliseconds from each kill to the next write. */
export function measureFailovers(killCount: number): Promise<number[]> {
  return withStore(async (store, cluster) => {
    let isRunning = true;
    const [problem] = await Promise.all([
      killLeaders(cluster, killCount).finally(() => isRunning = false),
      runLoad(store, () => isRunning),
    ]);
    if (problem !== undefined) throw new Error(problem);
    return cluster.kills.map(({ failoverMs }) => failoverMs!);
  });
}

/** @throws Error if a node fails, or the history is not found linearizable. */
export async function withStore<Result>(
  measure: (store: HttpStore, cluster: Cluster) => Promise<Result>,
): Promise<Result> {
  const source = await Deno.readTextFile("solutions/raft-kv/solution.ts");
  const programs = { store: { source, language: "typescript" } } as const;
  const cluster = new Cluster({ programs, nodeCommand: checkoutNodeCommand });
  const http = await serveHttp(cluster);
  const toUrl = (key: string) => {
    const node = cluster.leader ?? cluster.nodes.find(({ process }) => process !== undefined)!;
    return `http://${LOOPBACK}:${http.ports[cluster.nodes.indexOf(node)]}/${key}`;
  };
  const headers = { Authorization: http.authorization };
  let result: Result;
  try {
    await cluster.start();
    await waitForLeader(cluster);
    result = await measure({
      get: (key) => isAnswered(toUrl(key), { headers }),
      put: (key, value) => isAnswered(toUrl(key), { method: "PUT", body: String(value), headers }),
    }, cluster);
  } finally {
    await Promise.all([cluster.stop(), http.close()]);
  }
  if (cluster.failure !== undefined) throw new Error(cluster.failure.message);
  const { history } = cluster.client;
  if (history.length >= OPERATIONS_MAX) throw new Error("The history was full before the end");
  const { kind } = checkHistory(history);
  if (kind !== "linearizable") throw new Error(`The history is ${kind}`);
  return result;
}

async function waitForLeader(cluster: Cluster): Promise<void> {
  while (cluster.leader === undefined) {
    if (cluster.failure !== undefined) throw new Error(cluster.failure.message);
    if (cluster.now() > START_MS_MAX) throw new Error("The store has elected no leader");
    await sleep(POLL_MS);
  }
}
