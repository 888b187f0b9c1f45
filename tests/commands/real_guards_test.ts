/** What a real run keeps from strangers, and what it gives the learner's program. */
import assert from "node:assert/strict";
import { collectOutput } from "@/tests/server/start_site.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { checkoutNodeCommand } from "@/tools/real/checkout_node_command.ts";
import { Cluster } from "@/tools/real/cluster.ts";
import { serveHttp } from "@/tools/real/serve_http.ts";

const STORE = await Deno.readTextFile("solutions/raft-kv/solution.ts");

Deno.test("a request needs the token in the private folder, and a node needs its file", async () => {
  const programs = { store: { source: STORE, language: "typescript" } } as const;
  const cluster = new Cluster({ programs, nodeCommand: checkoutNodeCommand });
  const http = await serveHttp(cluster);
  const readStatus = async (Authorization: string) => {
    const url = `http://127.0.0.1:${http.ports[0]}/seats`;
    const response = await fetch(url, { headers: { Authorization } });
    await response.body?.cancel();
    return response.status;
  };
  try {
    await cluster.start();
    const [, token] = (await Deno.readTextFile(http.tokenPath)).match(/Authorization: (.*)"/)!;
    await waitUntil("the owner gets an answer", async () => await readStatus(token) === 200);
    assert.deepEqual([await readStatus(""), await readStatus(`${token}0`)], [401, 401]);
    assert.equal((await Deno.stat(cluster.folder)).mode! & 0o077, 0);

    cluster.killAll();
    await Deno.remove(`${cluster.folder}/n2`);
    cluster.restart();

    const running = cluster.nodes.filter(({ process }) => process !== undefined);
    assert.deepEqual(running.map(({ id }) => id), ["n1", "n3"]);
  } finally {
    await Promise.all([cluster.stop(), http.close()]);
  }
});

Deno.test("on Node, a store can print, and has Math.sumPrecise as on the site", async () => {
  const path = await Deno.makeTempFile({ suffix: ".ts" });
  const print = 'console.log("sum", [Math.sumPrecise([1e20, 0.1, -1e20])]);';
  await Deno.writeTextFile(path, `${STORE}\n${print}`);
  const args = ["_fresh/learn/program.mjs", "real", "--store", path];
  const child = new Deno.Command("node", { args, stdout: "piped", stderr: "piped" }).spawn();
  const output = collectOutput(child);

  await waitUntil("it prints or ends", () => output.hasEnded() || output.text().includes("n3 >"));

  if (!output.hasEnded()) child.kill();
  await Promise.all([child.status, output.ended, Deno.remove(path)]);
  assert.match(output.text(), /n3 > sum \[0\.1\]/);
});
