import { setTimeout as sleep } from "node:timers/promises";
import { ELECTION_TIMEOUT_MS } from "@/exercises/raft-kv/raft.ts";
import { LOOPBACK, NODES } from "@/tools/real/protocol.ts";
import { type HttpStore, isAnswered } from "./http_load.ts";

const START_MS_MAX = 60_000;
const POLL_MS = 200;

interface Member {
  readonly name: string;
  readonly clientUrl: string;
  readonly peerUrl: string;
}

/** Starts three members of etcd, and stops them after a measurement. */
export async function withEtcd<Result>(
  program: string,
  measure: (etcd: HttpStore) => Promise<Result>,
): Promise<Result> {
  const folder = await Deno.makeTempDir();
  const members = chooseUrls();
  const children = members.map((member) =>
    new Deno.Command(program, {
      args: [`--data-dir=${folder}/${member.name}`, ...listOptions(member, members)],
      clearEnv: true,
      stdin: "null",
      stdout: "null",
      stderr: "null",
    }).spawn()
  );
  try {
    const url = await findLeaderUrl(members);
    const post = (path: string, body: object) =>
      isAnswered(`${url}/v3/kv/${path}`, { method: "POST", body: JSON.stringify(body) });
    return await measure({
      get: (key) => post("range", { key: btoa(key) }),
      put: (key, value) => post("put", { key: btoa(key), value: btoa(String(value)) }),
    });
  } finally {
    await Promise.all(children.map((child) => child[Symbol.asyncDispose]()));
    await Deno.remove(folder, { recursive: true });
  }
}

function chooseUrls(): Member[] {
  const listeners = [...NODES, ...NODES].map(() => Deno.listen({ hostname: LOOPBACK, port: 0 }));
  const urls = listeners.map(({ addr }) => `http://${LOOPBACK}:${addr.port}`);
  for (const listener of listeners) listener.close();
  return NODES.map((name) => ({ name, clientUrl: urls.pop()!, peerUrl: urls.pop()! }));
}

function listOptions({ name, clientUrl, peerUrl }: Member, members: readonly Member[]): string[] {
  return [
    `--name=${name}`,
    `--listen-client-urls=${clientUrl}`,
    `--advertise-client-urls=${clientUrl}`,
    `--listen-peer-urls=${peerUrl}`,
    `--initial-advertise-peer-urls=${peerUrl}`,
    `--initial-cluster=${members.map((member) => `${member.name}=${member.peerUrl}`).join()}`,
    `--election-timeout=${ELECTION_TIMEOUT_MS}`,
    // etcd requires five heartbeats in each election timeout.
    `--heartbeat-interval=${ELECTION_TIMEOUT_MS / 5}`,
  ];
}

async function findLeaderUrl(members: readonly Member[]): Promise<string> {
  const signal = AbortSignal.timeout(START_MS_MAX);
  while (!signal.aborted) {
    for (const { clientUrl } of members) {
      const init = { method: "POST", body: "{}", signal };
      const status = await fetch(`${clientUrl}/v3/maintenance/status`, init)
        .then((response) => response.json()).catch(() => ({}));
      if (status.leader && status.leader === status.header.member_id) return clientUrl;
    }
    await sleep(POLL_MS);
  }
  throw new Error("etcd has elected no leader");
}
