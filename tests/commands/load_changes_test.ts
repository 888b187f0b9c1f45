import assert from "node:assert/strict";
import { collectOutput, computeTaskPermissions } from "@/tests/server/start_site.ts";
import { PATIENCE_MS } from "@/tests/support/wait_until.ts";

Deno.test("deno task dev loads a changed component, and restarts for a changed service", async () => {
  const folder = await Deno.makeTempDir({ prefix: "site-" });
  const env = { PORT: "0", HOST: "127.0.0.1", DATA_DIR: folder, NO_COLOR: "1" };
  const site = new Deno.Command(Deno.execPath(), {
    args: [
      "run",
      "--no-prompt",
      ...await computeTaskPermissions("start", env),
      "tools/dev/site.ts",
    ],
    env,
    stdin: "piped",
    stdout: "piped",
    stderr: "piped",
    signal: AbortSignal.timeout(PATIENCE_MS),
  }).spawn();
  const output = collectOutput(site);
  const changes = site.stdin.getWriter();
  const save = (path: string) => changes.write(new TextEncoder().encode(`["${path}"]\n`));
  await output.find(/Truthlab is ready/);

  await save("components/SiteHeader.tsx");
  await output.find(/^loaded$/m);
  await save("server/accounts/accounts.ts");
  await output.find(/^restart$/m);

  await changes.close();
  assert.equal((await site.status).code, 0);
  await output.ended;
  await Deno.remove(folder, { recursive: true });
});
