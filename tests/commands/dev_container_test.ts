import assert from "node:assert/strict";
import { startSite } from "@/tests/server/start_site.ts";
import { PATIENCE_MS } from "@/tests/support/wait_until.ts";

const { postAttachCommand } = JSON.parse(
  await Deno.readTextFile(".devcontainer/devcontainer.json"),
);

/** Runs the container's command, with one that only prints in place of the start of a site. */
async function attach(port: string): Promise<string> {
  const { stdout } = await new Deno.Command("sh", {
    args: ["-c", postAttachCommand.site.replace("npx", "echo npx")],
    env: { PORT: port },
    signal: AbortSignal.timeout(PATIENCE_MS),
  }).output();
  return new TextDecoder().decode(stdout);
}

Deno.test("attaching to the dev container starts the site only if none is running", async () => {
  const site = await startSite(undefined, { GRADERS: "0" });
  const { port } = new URL(site.url);
  const whileRunning = await attach(port);
  await site.stop();

  assert.equal(whileRunning, `Truthlab is already running: http://localhost:${port}/\n`);
  assert.match(await attach(port), /^npx .* task start\n$/);
});
