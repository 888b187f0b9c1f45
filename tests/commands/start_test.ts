import assert from "node:assert/strict";
import { computeTaskPermissions } from "@/tests/server/start_site.ts";
import { PATIENCE_MS } from "@/tests/support/wait_until.ts";

Deno.test("the site is not ready before its routes are loaded, so no request waits for them", async () => {
  const dataDir = await Deno.makeTempDir({ prefix: "site-" });
  const env = { PORT: "0", HOST: "127.0.0.1", DATA_DIR: dataDir, GRADERS: "0", NO_COLOR: "1" };
  const permissions = await computeTaskPermissions("start", env);

  // With one folder of routes unreadable, loading fails shortly before its end.
  const { code, stdout, stderr } = await new Deno.Command(Deno.execPath(), {
    args: ["run", "--no-prompt", ...permissions, "--deny-read=routes/teach/cohorts", "main.ts"],
    env,
    stdin: "null",
    signal: AbortSignal.timeout(PATIENCE_MS),
  }).output();

  await Deno.remove(dataDir, { recursive: true });
  assert.match(new TextDecoder().decode(stderr), /Requires read access to .*routes/);
  assert.doesNotMatch(new TextDecoder().decode(stdout), /Truthlab is ready/);
  assert.equal(code, 1);
});
