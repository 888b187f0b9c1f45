/** `npm start` runs all nodes of cluster.json, each in its own process. `npm start n2` runs one. */
import "./refuse_old_node.ts";
import "./sum_precise.ts";
import { fork } from "node:child_process";
import { readFileSync } from "node:fs";
import process from "node:process";
import { STALL_ADVICE, stop } from "./advice.ts";
import { Client } from "./client.ts";
import { claimFile, computeClusterId, openDataFolder } from "./data_folder.ts";
import { serveHttp } from "./http.ts";
import { Machine, type Packet } from "./machine.ts";
import { type Cluster, Network } from "./network.ts";
import { Replica } from "./replica.ts";
import { createRealSystem } from "./system.ts";

/** Every new leader commits an entry, so a node that has none after this time is stuck. */
const FIRST_ENTRY_SECONDS_MAX = 10;

async function runNode(id: string, cluster: Cluster): Promise<void> {
  process.on("uncaughtException", (error) => stop(id, error));
  process.on("disconnect", () => process.exit()); // The process that started all nodes has ended.

  function receive(packet: Packet): void {
    const [channel, from, message] = packet;
    if (channel === "answer") client.onAnswer(from, message as { id: string });
    else replica.receive(packet);
  }

  const secret = await openDataFolder(cluster);
  // Listen first. A second copy of this node then fails before it touches the first one's file.
  const network = new Network(id, cluster, secret);
  await network.listen(receive);
  const system = createRealSystem(network);
  const machine = new Machine(system);
  claimFile(machine.disk, id, computeClusterId(cluster, secret));
  const client = new Client(machine);
  const replica = new Replica(machine);
  const curl = await serveHttp(cluster[id], { id, client, replica });

  system.say(`is process ${process.pid}. Try: ${curl}seats`);
  setTimeout(() => {
    if (replica.appliedIndex === 0) system.say(`has applied no entry so far. ${STALL_ADVICE}`);
  }, FIRST_ENTRY_SECONDS_MAX * 1000);
}

async function runAllNodes(script: string, cluster: Cluster): Promise<void> {
  await openDataFolder(cluster).catch((error) => stop("The cluster", error));
  for (const id of Object.keys(cluster)) {
    const child = fork(script, [id]);
    child.on("exit", () => console.log(`${id} is down. To restart it, run: npm start ${id}`));
  }
}

const cluster: Cluster = JSON.parse(readFileSync("cluster.json", "utf8"));
process.umask(0o077); // Only you may read the files that a node creates.
const [, script, id] = process.argv;
if (id === undefined) await runAllNodes(script, cluster);
else if (Object.hasOwn(cluster, id)) await runNode(id, cluster);
else {
  console.error(`There is no node ${id}. Choose one of: ${Object.keys(cluster).join(", ")}`);
  process.exitCode = 1;
}
