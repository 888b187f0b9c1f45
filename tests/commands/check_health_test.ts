import assert from "node:assert/strict";
import { startSite } from "@/tests/server/start_site.ts";
import { PATIENCE_MS } from "@/tests/support/wait_until.ts";
import { findFreePort } from "@/tools/test/start_postgres.ts";

/** Runs the health check in the same way as the container does. */
async function checkHealth(url: string): Promise<{ code: number; output: string }> {
  const { code, stdout, stderr } = await new Deno.Command(Deno.execPath(), {
    args: ["run", "--cached-only", "--no-prompt", `--allow-net=${new URL(url).host}`]
      .concat("tools/check_health.ts", url),
    // A container inherits the proxy of its host.
    env: { NO_COLOR: "1", HTTP_PROXY: `http://127.0.0.1:${findFreePort()}`, NO_PROXY: "" },
    stdin: "null",
    signal: AbortSignal.timeout(PATIENCE_MS),
  }).output();
  return { code, output: new TextDecoder().decode(code === 0 ? stdout : stderr) };
}

Deno.test("check_health reports by its exit code whether the site responds", async () => {
  const site = await startSite();
  const up = await checkHealth(site.url);
  await site.stop();
  const down = await checkHealth(site.url);

  assert.deepEqual(up, { code: 0, output: '{"ok":true,"waiting":0}\n' });
  assert.equal(down.code, 1);
  assert.match(down.output, /does not answer/);
});
