/** The program for learners' own editors, from its package to the verdict. */
import assert from "node:assert/strict";
import { unpackTar } from "modern-tar";
import { startSite } from "@/tests/server/start_site.ts";
import { PATIENCE_MS } from "@/tests/support/wait_until.ts";

const site = await startSite();

Deno.test("/learn.tgz is a package with the site's URL", async () => {
  const { body } = await fetch(`${site.url}/learn.tgz`);
  const entries = await unpackTar(body!.pipeThrough(new DecompressionStream("gzip")));
  const texts = new Map(entries.map(({ header, data }) => [
    header.name,
    new TextDecoder().decode(data),
  ]));

  const { bin, site: origin } = JSON.parse(texts.get("package/package.json")!);
  assert.equal(origin, site.url);
  assert.match(texts.get(`package/${bin}`)!, /^#!\/usr\/bin\/env node\n/);
});

Deno.test("pages show the npx command with the option that npm 12 needs", async () => {
  const body = new URLSearchParams({ name: "laptop" });

  const pages = [
    await (await fetch(`${site.url}/exercises/vector-clock`)).text(),
    await (await fetch(`${site.url}/account/tokens`, { method: "POST", body })).text(),
  ];

  for (const page of pages) {
    const commands = new Set(page.match(/npx [^<]*?learn\.tgz/g));
    assert.deepEqual(commands, new Set([`npx --yes --allow-remote=all ${site.url}/learn.tgz`]));
  }
});

Deno.test("a learner's program is submitted once they allow it in the browser", async () => {
  const home = await Deno.makeTempDir();
  // `process.exit` skips this event. On Windows, it can crash Node after a request.
  const preload = `${home}/preload.mjs`;
  await Deno.writeTextFile(preload, `process.once("beforeExit", () => console.log("Ended"));`);
  const process = new Deno.Command(Deno.execPath(), {
    args: ["run", "--no-prompt", "--no-config", "--allow-read", "--allow-env", "--allow-sys"]
      .concat(`--allow-write=${home}`, `--allow-net=${new URL(site.url).host}`)
      .concat(`--preload=${preload}`, "_fresh/learn/program.mjs", "submit", "vector-clock")
      .concat("solutions/vector-clock/solution.ts"),
    env: { HOME: home, XDG_CONFIG_HOME: "", TRUTHLAB_TOKEN: "", TRUTHLAB_SITE: site.url },
    stdout: "piped",
    signal: AbortSignal.timeout(PATIENCE_MS),
  }).spawn();
  let output = "";
  for await (const part of process.stdout.pipeThrough(new TextDecoderStream())) {
    const earlierOutput = output;
    output += part;
    const [url] = output.match(/http\S+\/account\/tokens\/allow\?\S+(?=\s)/) ?? [];
    if (url === undefined || earlierOutput.includes(url)) continue;
    const [, code] = output.match(/it shows (\S+):/)!;
    assert.ok((await (await fetch(url)).text()).includes(code));
    const body = new URL(url).searchParams;
    const response = await fetch(`${site.url}/account/tokens/allow`, { method: "POST", body });
    assert.match(await response.text(), /Your terminal is connected/);
  }

  assert.equal((await process.status).code, 0, output);
  assert.match(output, /Vector clocks: passed, 100 of 100 points/);
  assert.match(output, /^Ended$/m);
  await Deno.remove(home, { recursive: true });
});

Deno.test.afterAll(async () => {
  assert.equal(await site.stop(), 0);
});
