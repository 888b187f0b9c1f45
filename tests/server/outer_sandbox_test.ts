/** Which programs a site runs if bubblewrap is missing. */
import assert from "node:assert/strict";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { createBrowserClient } from "./create_browser_client.ts";
import { runTask } from "./run_task.ts";
import { startSite, type TestSite } from "./start_site.ts";

const NO_SANDBOX = { PATH: "/nowhere", GRADERS: "1" };
const THROUGH_PROXY = { "x-forwarded-for": "192.0.2.7" };
const STARTER = await Deno.readTextFile("exercises/gcounter/starter.ts");

function connect(site: TestSite, send = createBrowserClient(site.url)) {
  return async (path: string, body?: unknown, headers = {}) => {
    const post = { method: "POST", body: JSON.stringify(body) };
    const init = { headers: { "content-type": "application/json", ...headers } };
    return await (await send(site.url + path, body ? { ...init, ...post } : init)).json();
  };
}

/** Submits the starter, and returns the path of its submission. */
async function submit(request: ReturnType<typeof connect>, headers = {}): Promise<string> {
  const { id } = await request("/api/submissions", { slug: "gcounter", source: STARTER }, headers);
  return `/api/submissions/${id}`;
}

function waitForEmptyQueue(site: TestSite): Promise<unknown> {
  return waitUntil("all is graded", async () => (await connect(site)("/healthz")).waiting === 0);
}

Deno.test("programs run until a proxy's request comes, and then wait for the sandbox", async () => {
  await using cleanup = new AsyncDisposableStack();
  const dataDir = await Deno.makeTempDir();
  cleanup.defer(() => Deno.remove(dataDir, { recursive: true }));
  const start = async (settings: Record<string, string>) => {
    const site = await startSite(dataDir, settings);
    cleanup.defer(async () => void (site.hasEnded() || await site.stop()));
    return site;
  };

  const local = await start(NO_SANDBOX);
  const browser = createBrowserClient("http://127.0.0.1:");
  const request = connect(local, browser);
  const own = await submit(request);
  await waitForEmptyQueue(local);
  const { checks } = (await request(own)).verdict;
  const replay = {
    check: checks.find((check: { counterexample: unknown }) => check.counterexample).name,
  };
  assert.equal((await request(`${own}/plays`, replay)).kind, "played");

  const held = await submit(request, THROUGH_PROXY);
  assert.match(JSON.stringify(await request(`${own}/plays`, replay)), /no-sandbox/);
  assert.equal((await request(held)).state, "queued");
  await local.stop();

  const restarted = await start(NO_SANDBOX);
  const { warning, reason } = await connect(restarted)("/healthz");
  assert.equal(warning, "no-sandbox");
  assert.match(reason, /`apt-get install bubblewrap util-linux`/);
  assert.equal((await connect(restarted, browser)(held)).state, "queued");
  await restarted.stop();

  await waitForEmptyQueue(await start({ ...NO_SANDBOX, GRADER_REQUIRE_OS_SANDBOX: "0" }));
});

Deno.test("a site that is set up for other machines grades nothing without the sandbox", async () => {
  for (const settings of [{ HOST: "0.0.0.0" }, { TRUST_PROXY: "1" }]) {
    const site = await startSite(undefined, { ...NO_SANDBOX, ...settings });
    try {
      const request = connect({ ...site, url: site.url.replace("0.0.0.0", "127.0.0.1") });

      const path = await submit(request);

      assert.equal((await request("/healthz")).warning, "no-sandbox");
      assert.equal((await request(path)).state, "queued");
    } finally {
      await site.stop();
    }
  }
});

Deno.test("replay needs the sandbox whenever grade does", async () => {
  const folder = await Deno.makeTempDir();
  try {
    const graded = await runTask("grade", ["gcounter", "exercises/gcounter/starter.ts", "--json"]);
    await Deno.writeTextFile(`${folder}/verdict.json`, graded.stdout);
    const replay = (env: Record<string, string>) =>
      runTask("replay", [`${folder}/verdict.json`], env);

    const warned = await replay({ PATH: "/nowhere" });
    const refused = await replay({ PATH: "/nowhere", GRADER_REQUIRE_OS_SANDBOX: "1" });

    assert.match(warned.output, /Run again: the same[^]*the sandbox is incomplete/);
    assert.notEqual(refused.code, 0);
    assert.match(refused.output, /a part of the sandbox is missing/);
    assert.doesNotMatch(refused.output, /Run again/);
  } finally {
    await Deno.remove(folder, { recursive: true });
  }
});
