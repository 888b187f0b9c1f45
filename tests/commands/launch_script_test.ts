/** Tests `tools/launch.sh` and the site's start under a shell's variables and limits. */
import assert from "node:assert/strict";
import { dirname } from "node:path";
import { detectOsSandbox } from "@/sandbox/os_sandbox.ts";
import { startSite } from "@/tests/server/start_site.ts";
import { PATIENCE_MS } from "@/tests/support/wait_until.ts";
import { assertGrades } from "./try_installed_program.ts";

const { hasLimits, hasNamespaces } = await detectOsSandbox();

async function run(line: string): Promise<{ code: number; output: string }> {
  const { code, stdout } = await new Deno.Command("sh", {
    args: ["-c", `exec 2>&1; ${line}`],
    env: {
      PATH: `${dirname(Deno.execPath())}:${Deno.env.get("PATH")}`,
      NO_PROXY: "",
      no_proxy: "",
    },
    stdin: "null",
    signal: AbortSignal.timeout(PATIENCE_MS),
  }).output();
  return { code, output: new TextDecoder().decode(stdout).trim() };
}

Deno.test("launch.sh removes the loader's variables, and keeps proxies away from this machine", async () => {
  const { output } = await run(
    "LD_BIND_NOW=1 ld_other=1 DYLD_LIBRARY_PATH=/lib OLD_PATH=kept no_proxy=school.example " +
      "tools/launch.sh tools/launch.sh env",
  );

  assert.deepEqual(output.match(/^(?:(?:DY|O)?LD_|NO_PROXY|DENO_NO_PROMPT).*/gim)?.sort(), [
    "DENO_NO_PROMPT=1",
    "NO_PROXY=school.example,localhost,127.0.0.1,::1",
    "OLD_PATH=kept",
    "no_proxy=school.example,localhost,127.0.0.1,::1",
  ]);
});

Deno.test("launch.sh removes the HOST that tcsh sets, and keeps one that the user sets", async () => {
  const keepsHost = async (variables: string) =>
    (await run(`env -i ${variables} tools/launch.sh /usr/bin/printenv HOST`)).code === 0;

  assert.equal(await keepsHost("MACHTYPE=x86_64 HOST=$(uname -n)"), false);
  assert.equal(await keepsHost("MACHTYPE=x86_64 HOST=0.0.0.0"), true);
  assert.equal(await keepsHost("HOST=$(uname -n)"), true);
});

Deno.test("launch.sh raises a soft limit, and refuses a low hard one in one line", async () => {
  for (const limit of ["-v 8000000", "-d 300000", "-n 64", "-s 512", "-t 3"]) {
    const [option, value] = limit.split(" ");

    const soft = await run(`ulimit -S ${limit}; tools/launch.sh deno eval "console.log('runs')"`);
    const hard = await run(`ulimit ${limit}; deploy/start.sh`);

    assert.deepEqual(soft, { code: 0, output: "runs" });
    assert.equal(hard.code, 71);
    assert.match(hard.output, new RegExp(`^Cannot start: .*ulimit ${option}.* to ${value}, .*$`));
  }
});

Deno.test("a task reports a limit under which Deno's compilers cannot start", async () => {
  const { code, output } = await run("ulimit -d 300000; deno task --quiet token");

  assert.equal(code, 71);
  assert.match(output, /^Cannot start: this shell limits data memory .*$/);
});

Deno.test({
  name: "a site whose child processes cannot get their limits is never ready",
  ignore: !hasLimits,
  async fn() {
    await assert.rejects(
      startSite(undefined, {}, ["prlimit", "--data=1000000000"]),
      /said: Cannot start: No submission could be graded: .* needs 1048576 KB .*-d\).*\n$/,
    );
  },
});

Deno.test({
  name: "a site grades with less CPU time than its child processes may take",
  ignore: !hasLimits,
  async fn() {
    const site = await startSite(undefined, {}, ["prlimit", "--cpu=200"]);

    await assertGrades(site.url).finally(site.stop);
  },
});

Deno.test({
  name: "the sandbox uses the bubblewrap on the PATH, also outside /usr/bin",
  ignore: !hasNamespaces,
  async fn() {
    const folder = await Deno.makeTempDir();
    const script = `#!/bin/sh\necho "$*" >> '${folder}/calls'\n` +
      `PATH='${Deno.env.get("PATH")}' exec bwrap "$@"\n`;
    await Deno.writeTextFile(`${folder}/bwrap`, script, { mode: 0o755 });
    const site = await startSite(undefined, { PATH: `${folder}:${Deno.env.get("PATH")}` });

    await assertGrades(site.url);

    await site.stop();
    assert.match(await Deno.readTextFile(`${folder}/calls`), /child-\w+\.js/);
  },
});
