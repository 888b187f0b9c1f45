/** Error messages for operators if the site cannot start or store data. */
import assert from "node:assert/strict";
import { detectOsSandbox } from "@/sandbox/os_sandbox.ts";
import { DATABASE_FILE } from "@/server/data_files.ts";
import { type CommandWrapper, startSite, type TestSite } from "@/tests/server/start_site.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { findFreePort } from "@/tools/test/start_postgres.ts";

const SLUG = "vector-clock";
const { hasNamespaces } = await detectOsSandbox();

async function withFolder(body: (dataDir: string) => Promise<void>): Promise<void> {
  const dataDir = await Deno.makeTempDir();
  try {
    await body(dataDir);
  } finally {
    await Deno.remove(dataDir, { recursive: true });
  }
}

/** Returns the complete output of a site that fails to start. */
async function readStartError(...args: Parameters<typeof startSite>): Promise<string> {
  try {
    const site = await startSite(...args);
    await site.stop();
    return assert.fail("It started");
  } catch (error) {
    return (error as Error).message.replace(/^.*and it said: /, "").trim();
  }
}

function assertOneLine(output: string, pattern: RegExp): void {
  assert.equal(output.split("\n").length, 1, output);
  assert.match(output, pattern);
}

async function submit(site: TestSite, source: string): Promise<Response> {
  return await fetch(`${site.url}/api/submissions`, {
    method: "POST",
    headers: { "Content-Type": "application/json" },
    body: JSON.stringify({ slug: SLUG, source }),
  });
}

/** Runs a command with the real file system, changed by the given options. */
function sandboxWith(...options: string[]): CommandWrapper {
  // For root, bubblewrap would otherwise need CAP_SYS_ADMIN, which a container lacks.
  return ["bwrap", "--unshare-user", "--die-with-parent", "--dev-bind", "/", "/", ...options];
}

Deno.test("a port in use is reported in one line", () =>
  withFolder(async (dataDir) => {
    const first = await startSite(undefined, { GRADERS: "0" });
    const { port } = new URL(first.url);

    const output = await readStartError(dataDir, { PORT: port });

    assertOneLine(
      output,
      new RegExp(`^Cannot start: Port ${port} is in use: stop the program that uses it`),
    );
    const response = await submit(first, "export const a = 1;");
    assert.equal(response.status, 201);
    await response.body?.cancel();
    assert.equal(await first.stop(), 0);
  }));

Deno.test("two sites that start at the same time on a new folder both work, and one shows the token", () =>
  withFolder(async (dataDir) => {
    const sites = await Promise.all([1, 2].map(() => startSite(dataDir, { GRADERS: "0" })));

    assert.equal(sites.filter(({ token }) => token !== "").length, 1);
    for (const site of sites) assert.equal(await site.stop(), 0);
  }));

Deno.test("a file that is not a database is reported in one line, and not changed", () =>
  withFolder(async (dataDir) => {
    const path = `${dataDir}/${DATABASE_FILE}`;
    await Deno.writeTextFile(path, "these are no pages of a database\n".repeat(1_000));

    const output = await readStartError(dataDir);

    assertOneLine(output, /^Cannot start: .*truthlab\.sqlite: it is not a database: .*backup$/);
    assert.match(await Deno.readTextFile(path), /^these are no pages/);
  }));

Deno.test("an empty key is reported in one line, with what to do", async () => {
  for (const name of ["session.key", "platforms.key"]) {
    await withFolder(async (dataDir) => {
      await Deno.writeTextFile(`${dataDir}/${name}`, "");

      const output = await readStartError(dataDir, { GRADERS: "0", LTI_HOSTS: "localhost:1" });

      assertOneLine(output, new RegExp(`^Cannot start: .*${name}.* Restore it .*, or delete it`));
    });
  }
});

Deno.test("a site with few files warns, and serves again after it has run out", async () => {
  const limited = ["sh", "-c", 'ulimit -n 200 && exec tools/launch.sh "$@"', "sh"];
  const address = { hostname: "127.0.0.1", port: findFreePort() };
  const site = await startSite(undefined, { GRADERS: "0", PORT: `${address.port}` }, limited);
  const connections = await Promise.allSettled(
    Array.from({ length: 250 }, () => Deno.connect(address)),
  );

  await waitUntil("the site logs the lack of files", () => /out-of-files/.test(site.printed()));
  for (const { value } of connections) value?.close();

  const isUp = () => fetch(`${site.url}/healthz`).then((answer) => answer.json(), () => false);
  await waitUntil("the site answers again", isUp);
  assert.match(site.printed(), /Warning: .* only 200 open files/);
  assert.equal(await site.stop(), 0);
});

Deno.test("a damaged database is reported in one line, and not changed", () =>
  withFolder(async (dataDir) => {
    const path = `${dataDir}/${DATABASE_FILE}`;
    const site = await startSite(dataDir, { GRADERS: "0" });
    await (await submit(site, `// ${"x".repeat(50_000)}`)).body?.cancel();
    assert.equal(await site.stop(), 0);
    const bytes = await Deno.readFile(path);
    // Keep the first page, which identifies the file as a database.
    bytes.fill(0xab, 4096);
    await Deno.writeFile(path, bytes);

    const output = await readStartError(dataDir);

    assertOneLine(output, /^Cannot start: .*damaged: restore the last backup/);
    assert.deepEqual(await Deno.readFile(path), bytes);
  }));

Deno.test("a start without bubblewrap names the package to install", async () => {
  const site = await startSite(undefined, { PATH: "/nowhere" });

  assert.match(site.printed(), /The sandbox is incomplete: .*apt-get install bubblewrap/);
  assert.equal(await site.stop(), 0);
});

Deno.test({
  name: "a data folder that is not writable is reported in one line",
  ignore: !hasNamespaces,
  fn: () =>
    withFolder(async (dataDir) => {
      const output = await readStartError(dataDir, {}, sandboxWith("--ro-bind", dataDir, dataDir));

      assertOneLine(output, /^Cannot start: Cannot write to the data folder .*: set DATA_DIR/);
    }),
});

Deno.test({
  name:
    "with a full disk, submissions and drafts are rejected with the reason, and stored ones are kept",
  ignore: !hasNamespaces,
  fn: () =>
    withFolder(async (dataDir) => {
      const smallDisk = sandboxWith("--size", "2000000", "--tmpfs", dataDir);
      const site = await startSite(dataDir, { SUBMISSIONS_PER_MINUTE: "1000" }, smallDisk);
      const accepted: { id: string; cookie: string; source: string }[] = [];
      let refused: Response | undefined;
      // The programs do not parse, so they take space but little time. Submit large ones until the
      // disk is full, and then small ones that fill the rest.
      const sources = [60_000, 600].map((length) => `export function (${"x".repeat(length)}`);
      for (const source of sources) {
        let isFull = false;
        while (!isFull && accepted.length < 120) {
          const response = await submit(site, source);
          isFull = response.status !== 201;
          if (isFull) {
            await refused?.body?.cancel();
            refused = response;
          } else {
            const cookie = response.headers.get("set-cookie")!.split(";")[0];
            accepted.push({ ...await response.json(), cookie, source });
          }
        }
      }
      const draft = await fetch(`${site.url}/api/exercises/${SLUG}/draft`, {
        method: "PUT",
        headers: { "Content-Type": "application/json" },
        body: JSON.stringify({ source: sources[0] }),
      });

      assert.equal(refused?.status, 503);
      assert.equal(refused.headers.get("retry-after"), "60");
      const { error } = await refused.json();
      assert.equal(error.code, "storage-full");
      assert.match(error.message, /was not confirmed, but your program is still here/);
      assert.equal(draft.status, 503);
      await draft.body?.cancel();
      assert.match(site.printed(), /"event":"cannot-store","fault":"full"/);
      assert.ok(accepted.length > 0);
      for (const { id, cookie, source } of accepted) {
        const response = await fetch(`${site.url}/api/submissions/${id}`, { headers: { cookie } });
        assert.equal((await response.json()).source, source);
      }
      const reason = await waitUntil("the health check fails", async () => {
        const health = await fetch(`${site.url}/healthz`);
        const { reason } = await health.json();
        return health.status === 503 && reason;
      });
      assert.match(reason, /Free some space/);
      await site.stop();
    }),
});

Deno.test({
  name: "a start on a full disk asks for free space, whichever write fails first",
  ignore: !hasNamespaces,
  async fn() {
    // With more space, later steps of the start fail: the write-ahead log, then the migrations.
    for (const bytes of [4_096, 65_536]) {
      await withFolder(async (dataDir) => {
        const smallDisk = sandboxWith("--size", String(bytes), "--tmpfs", dataDir);

        const output = await readStartError(dataDir, { GRADERS: "0" }, smallDisk);

        assertOneLine(output, /^Cannot start: .*free some space/);
        assert.doesNotMatch(output, /restore/);
      });
    }
  },
});

Deno.test({
  name: "a log on a full disk fails no request",
  ignore: !hasNamespaces,
  fn: () =>
    withFolder(async (logDir) => {
      const settings = { GRADERS: "0", LOG_FILE: `${logDir}/log` };
      const site = await startSite(
        undefined,
        settings,
        sandboxWith("--size", "4096", "--tmpfs", logDir),
      );

      // A hundred lines need more than twice the space.
      for (let count = 0; count < 100; count++) {
        const response = await fetch(`${site.url}/robots.txt`);
        assert.equal(response.status, 200, await response.text());
      }
      const response = await submit(site, "export const a = 1;");

      assert.equal(response.status, 201, await response.text());
      await site.stop();
    }),
});
