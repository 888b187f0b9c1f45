/** The launcher in `/learn.tgz`, with a server that is both the site and the proxy. */
import assert from "node:assert/strict";
import { PATIENCE_MS } from "@/tests/support/wait_until.ts";

const PROGRAM = `console.log(process.argv.slice(2).join());
process.exitCode = 2;`;

const serveProgram = () =>
  new Response(PROGRAM, { headers: { "Content-Type": "text/javascript" } });

/** Starts the launcher once for each answer of the site. Returns the result of the last start. */
async function launch(
  answers: readonly ((request: Request) => Response)[],
  toEnv: (url: string) => Record<string, string> = () => ({}),
) {
  let answer = answers[0];
  const server = Deno.serve(
    { hostname: "127.0.0.1", port: 0, onListen() {} },
    (request) => answer(request),
  );
  const site = `http://127.0.0.1:${server.addr.port}`;
  const folder = await Deno.makeTempDir();
  try {
    await Deno.copyFile("_fresh/learn/launch.mjs", `${folder}/launch.mjs`);
    await Deno.writeTextFile(`${folder}/package.json`, JSON.stringify({ site }));
    let result;
    for (answer of answers) result = await runLauncher(folder, toEnv(site));
    return result!;
  } finally {
    await server.shutdown();
    await Deno.remove(folder, { recursive: true });
  }
}

async function runLauncher(folder: string, env: Record<string, string>) {
  const { code, stdout, stderr } = await new Deno.Command("node", {
    args: [`${folder}/launch.mjs`, "submit", "a b"],
    clearEnv: true,
    env: { HOME: folder, PATH: Deno.env.get("PATH")!, ...env },
    stdin: "null",
    signal: AbortSignal.timeout(PATIENCE_MS),
  }).output();
  const decoder = new TextDecoder();
  return { code, output: decoder.decode(stdout) + decoder.decode(stderr) };
}

Deno.test("a page that answers in the site's place does not replace the program", async () => {
  const servePage = () => new Response("<html>", { headers: { "Content-Type": "text/html" } });

  const { code, output } = await launch([serveProgram, servePage]);

  assert.equal(code, 2, output);
  assert.match(output, /another page answered in its place\): using the copy from last time/);
});

Deno.test("the launcher uses a proxy, except for the hosts in NO_PROXY", async () => {
  const requirePassword = ({ headers }: Request) =>
    headers.get("proxy-authorization") === `Basic ${btoa("ada:secret")}`
      ? serveProgram()
      : new Response("", { status: 403 });
  const launchWith = (NO_PROXY: string) =>
    launch(
      [requirePassword],
      (url) => ({ HTTP_PROXY: url.replace("//", "//ada:secret@"), NO_PROXY }),
    );

  assert.deepEqual(await launchWith(""), { code: 2, output: "submit,a b\n" });
  assert.match((await launchWith("127.0.0.1")).output, /\(status 403\)\n/);
});

Deno.test("a failed download names the proxy's variable, but not its password", async () => {
  const { code, output } = await launch([() => new Response("", { status: 502 })], (url) => ({
    http_proxy: url.replace("//", "//ada:secret@"),
  }));

  assert.equal(code, 69);
  assert.match(output, /^Cannot reach .*\(status 502\)\n.*proxy in http_proxy/);
  assert.doesNotMatch(output, /secret/);
});

Deno.test("a proxy without a scheme gets advice", async () => {
  const { code, output } = await launch([serveProgram], (url) => ({
    HTTP_PROXY: url.replace("http://", ""),
  }));

  assert.equal(code, 69);
  assert.match(output, /proxy in HTTP_PROXY works and has the form http:\/\/HOST:PORT/);
});
