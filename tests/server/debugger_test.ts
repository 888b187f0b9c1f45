import assert from "node:assert/strict";
import { encodeSharedRun } from "@/lib/share_link.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { sortChecks } from "@/explanations/results/sort_checks.ts";
import { readMutant } from "@/tools/mutants/read_mutant.ts";
import { createBrowserClient } from "./create_browser_client.ts";
import { startSite } from "./start_site.ts";

Deno.test("only its owner can debug a submission, until they share a run with its program", async () => {
  const dataDir = await Deno.makeTempDir();
  const site = await startSite(dataDir);
  const [owner, visitor] = [site.url, site.url].map((url) => {
    const client = createBrowserClient(url);
    return async (path: string, body?: object) => {
      const headers = { "content-type": "application/json" };
      const post = body && { method: "POST", body: JSON.stringify(body) };
      const response = await client(`${url}/api/${path}`, { headers, ...post });
      return { ...await response.json(), status: response.status };
    };
  });
  try {
    const source = await readMutant("raft-election", "silent_leader");
    const { id } = await owner("submissions", { slug: "raft-election", source });
    const { checks } = await waitUntil(
      "a verdict",
      async () => (await owner(`submissions/${id}`)).verdict,
    );
    const [{ name: check, promise, message, counterexample }] = sortChecks(checks);
    const request = { check, debug: { stepCount: 9, question: { kind: "stall" } } };
    const path = `submissions/${id}/plays`;

    const { reply } = await owner(path, request);
    assert.match(JSON.stringify(reply.answer.title), /Why did .*AppendEntries/);
    assert.equal((await visitor(path, request)).status, 404);
    assert.equal(
      (await owner(path, { check, debug: { stepCount: 9, question: null } })).status,
      400,
    );

    const shared = await encodeSharedRun({ promise, message, counterexample: counterexample! });
    const body = { shared, program: source, submission: id };
    const link = await owner("shares", body);
    const ask = (body: object) => visitor(`shares/${link.id}/plays`, body);
    const hall = Array.from({ length: 100 }, () => ask(request));
    const steps = Array.from({ length: 8 }, (_, step) => ask({ turn: { step, isInstead: false } }));
    for (const answer of await Promise.all(hall)) assert.deepEqual(answer.reply, reply);
    for (const { status } of await Promise.all(steps)) assert.equal(status, 200);
    assert.equal((await visitor("shares", body)).status, 404);
  } finally {
    await site.stop();
    await Deno.remove(dataDir, { recursive: true });
  }
});
