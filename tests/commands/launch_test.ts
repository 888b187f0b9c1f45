/** The launcher in `/learn.tgz`, with a server that is both the site and the proxy. */
import assert from "node:assert/strict";
import { PATIENCE_MS } from "@/tests/support/wait_until.ts";

const PROGRAM = `console.log(process.env.NODE_USE_ENV_PROXY, process.argv.slice(2).join());
process.exitCode = 2;`;

async function launch(status: number, toEnv: (url: string) => Record<string, string>) {
  const options = { hostname: "127.0.0.1", port: 0, onListen() {} };
  const server = Deno.serve(options, () => new Response(PROGRAM, { status }));
  const site = `http://127.0.0.1:${server.addr.port}`;
  const folder = await Deno.makeTempDir();
  try {
    await Deno.copyFile("tools/learn/launch.mjs", `${folder}/launch.mjs`);
    await Deno.writeTextFile(`${folder}/package.json`, JSON.stringify({ site }));
    const { code, stdout, stderr } = await new Deno.Command(Deno.execPath(), {
      args: ["run", "--allow-all", "--no-config", `${folder}/launch.mjs`, "submit", "a b"],
      clearEnv: true,
      env: { HOME: folder, NO_COLOR: "1", ...toEnv(site) },
      stdin: "null",
      signal: AbortSignal.timeout(PATIENCE_MS),
    }).output();
    const decoder = new TextDecoder();
    return { code, output: decoder.decode(stdout) + decoder.decode(stderr) };
  } finally {
    await server.shutdown();
    await Deno.remove(folder, { recursive: true });
  }
}

Deno.test("the launcher tells Node to use a proxy, if one is set", async () => {
  assert.deepEqual(await launch(200, () => ({})), { code: 2, output: "undefined submit,a b\n" });
  assert.deepEqual(await launch(200, (url) => ({ HTTP_PROXY: url })), {
    code: 2,
    output: "1 submit,a b\n",
  });
});

Deno.test("a failed download names the proxy's variable, but not its password", async () => {
  const { code, output } = await launch(502, (url) => ({
    http_proxy: url.replace("//", "//ada:secret@"),
  }));

  assert.equal(code, 69);
  assert.match(output, /^Cannot reach .*\(status 502\)\n.*proxy in http_proxy/);
  assert.doesNotMatch(output, /secret/);
});
