/**
 * Tells a first start from a lost file. A node that started empty after a loss would forget its
 * votes and its log, and confirmed writes could vanish.
 *
 * So data/cluster/ holds a ticket for each node, which works once. With `n1.first`, n1 may start
 * without a file. With `n1.adopt`, it may take over a file that doesn't have its name in it.
 */
import { Buffer } from "node:buffer";
import { hash, randomBytes } from "node:crypto";
import { chmodSync, existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { type Disk, UnusableFile } from "./disk.ts";
import { type Cluster, isListening } from "./network.ts";
import { REAL_FILES as files } from "./system.ts";

const FOLDER = "data/cluster";
const SECRET_BYTES = 32;
const OWNER_KEY = "host:owner";

export class UnusableFolder extends Error {}

/** Keeps other users out of data/, and returns the cluster's secret. The first start creates it. */
export async function openDataFolder(cluster: Cluster): Promise<Buffer> {
  if (!existsSync(FOLDER)) await assertNoNodeRuns(cluster);
  mkdirSync("data", { recursive: true });
  chmodSync("data", 0o700);
  if (!existsSync(FOLDER)) createCluster(Object.keys(cluster));
  const secret = files.read(`${FOLDER}/secret`);
  if (secret?.length === SECRET_BYTES) return secret;
  throw new UnusableFolder(
    `${FOLDER}/secret is lost or damaged. Stop all nodes, delete ${FOLDER}, and start them again.`,
  );
}

/** Checks that a node's file is its own, and uses up its ticket. Call it before the node sends. */
export function claimFile(disk: Disk, id: string, clusterId: string): void {
  const path = `data/${id}`;
  const [first, adopt] = [`${FOLDER}/${id}.first`, `${FOLDER}/${id}.adopt`];
  if (!existsSync(path)) {
    if (!existsSync(first)) throw new UnusableFile(`${path} is missing`);
  } else if (!existsSync(adopt)) {
    const owner = disk.load(OWNER_KEY) as { id: string; clusterId: string } | undefined;
    if (owner === undefined) throw new UnusableFile(`${path} is from an older host`);
    if (owner.clusterId !== clusterId) throw new UnusableFile(`${path} is from another cluster`);
    if (owner.id !== id) throw new UnusableFile(`${path} belongs to ${owner.id}`);
  }
  disk.write(OWNER_KEY, { id, clusterId });
  disk.flush();
  for (const ticket of [first, adopt]) {
    if (existsSync(ticket)) files.rename(ticket, `${FOLDER}/${id}.used`);
  }
}

/** Other nodes in cluster.json make it another cluster, since they form other majorities. */
export function computeClusterId(cluster: Cluster, secret: Buffer): string {
  return hash("sha256", `${secret.toString("hex")} ${Object.keys(cluster).sort()}`);
}

async function assertNoNodeRuns(cluster: Cluster): Promise<void> {
  for (const [id, address] of Object.entries(cluster)) {
    // A node that was started together with this one may have just created the folder.
    if (!await isListening(address) || existsSync(FOLDER)) continue;
    throw new UnusableFolder(
      `${FOLDER} is missing, but ${id}'s port ${address.peerPort} is in use, so nothing has started.
If ${id} is running, a node that joined without its data could lose confirmed writes:
see 'If a file is lost or damaged' in README.md. Otherwise, change the port in cluster.json.`,
    );
  }
}

/** Renames a finished folder, so that neither a crash nor a second start can leave half of one. */
function createCluster(nodes: string[]): void {
  const draft = mkdtempSync(`${FOLDER}.new-`);
  files.write(`${draft}/secret`, randomBytes(SECRET_BYTES));
  files.fsync(`${draft}/secret`);
  // Before Truthlab 2.0, nodes had files, but there was no such folder.
  const oldNodes = nodes.filter((id) => existsSync(`data/${id}`));
  const tickets = oldNodes.length > 0
    ? oldNodes.map((id) => `${id}.adopt`)
    : nodes.map((id) => `${id}.first`);
  for (const ticket of tickets) files.append(`${draft}/${ticket}`, Buffer.of());
  try {
    files.rename(draft, FOLDER);
  } catch (error) {
    if (!existsSync(FOLDER)) throw error;
    rmSync(draft, { recursive: true }); // Another node was faster.
  }
}
