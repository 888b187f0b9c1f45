/** `deno task submit` with a real site. */
import assert from "node:assert/strict";
import { readMutant } from "@/tools/mutants/read_mutant.ts";
import { runTask, type TaskResult } from "@/tests/server/run_task.ts";
import { startSite } from "@/tests/server/start_site.ts";

const SLUG = "vector-clock";
const SOLUTION = `solutions/${SLUG}/solution.ts`;

const site = await startSite(undefined, { SUBMISSIONS_PER_MINUTE: "1000" });

/** Creates a token as a new learner. */
async function makeToken(): Promise<{ token: string; cookie: string }> {
  const body = new URLSearchParams({ name: "laptop" });
  const response = await fetch(`${site.url}/account/tokens`, { method: "POST", body });
  const cookie = response.headers.get("set-cookie")!.split(";")[0];
  return { token: (await response.text()).match(/truthlab_[\w-]{43}/)![0], cookie };
}

function submit(file: string, env: Record<string, string>, ...more: string[]): Promise<TaskResult> {
  return runTask("submit", [SLUG, file, "--server", site.url, ...more], env);
}

async function submitWrong(token: string): Promise<TaskResult> {
  const file = await Deno.makeTempFile({ suffix: ".ts" });
  try {
    await Deno.writeTextFile(file, await readMutant(SLUG, "merge_loses_last"));
    return await submit(file, { TRUTHLAB_TOKEN: token });
  } finally {
    await Deno.remove(file);
  }
}

Deno.test("a program is submitted, graded and reported under its learner's name", async () => {
  const { token: TRUTHLAB_TOKEN, cookie } = await makeToken();

  const passed = await submit(SOLUTION, { TRUTHLAB_TOKEN });
  assert.equal(passed.code, 0, passed.output);
  assert.match(passed.output, /^Vector clocks: passed, 100 of 100 points/);
  assert.match(passed.output, /^Submitted as .+ \(anonymous, not in a class\): solutions/m);
  const failed = await submitWrong(TRUTHLAB_TOKEN);
  assert.equal(failed.code, 1, failed.output);
  // The output contains the counterexample up to the failing step.
  assert.match(failed.output, /▸ +\d+ +\d+ ms +n\d[^]*Values on n\d/);
  const [, url] = failed.output.match(/(\/submissions\/\w+)\s*$/)!;
  const page = await fetch(site.url + url, { headers: { cookie } });
  assert.equal(page.status, 200);
  await page.body?.cancel();

  const json = await submit(SOLUTION, { TRUTHLAB_TOKEN }, "--json");
  assert.equal(JSON.parse(json.output).verdict, "passed");
  assert.equal(JSON.parse(json.output).submittedAs.hasAccount, false);
});

Deno.test("a token file must belong to its owner alone", async () => {
  const { token } = await makeToken();
  const home = await Deno.makeTempDir();
  try {
    await Deno.mkdir(`${home}/.config/truthlab`, { recursive: true });
    const file = `${home}/.config/truthlab/token`;
    const env = { HOME: home, XDG_CONFIG_HOME: "" };
    assert.match((await submit(SOLUTION, env)).output, /No token found: create one at/);
    await Deno.writeTextFile(file, `${token}\n`, { mode: 0o644 });

    const readableFile = await submit(SOLUTION, env);
    assert.equal(readableFile.code, 77);
    assert.match(readableFile.output, /Other users can read .*: run chmod 600/);
    await Deno.chmod(file, 0o600);
    assert.equal((await submit(SOLUTION, env)).code, 0);
    const named = await submit(SOLUTION, { HOME: "/nowhere" }, "--token-file", file);
    assert.equal(named.code, 0, named.output);
  } finally {
    await Deno.remove(home, { recursive: true });
  }
});

Deno.test("an error is reported in one line, with its own exit code and without the token", async () => {
  const { token, cookie } = await makeToken();
  const env = { TRUTHLAB_TOKEN: token };
  const at = (server: string, slug = SLUG) =>
    runTask("submit", [slug, SOLUTION, "--server", server], env);
  const closedPort = Deno.listen({ hostname: "127.0.0.1", port: 0 });
  closedPort.close();
  const cases: [Promise<TaskResult>, number, RegExp][] = [
    [at(`http://127.0.0.1:${closedPort.addr.port}`), 69, /Cannot reach .*nothing was submitted/],
    [at(`${site.url}/chapter`), 69, /does not seem to be a Truthlab site/],
    [at("truthlab.example"), 64, /is not the address of a site/],
    [at(site.url, "no-such"), 64, /There is no exercise named "no-such"/],
    [submit(SOLUTION, { TRUTHLAB_TOKEN: "secret" }), 77, /TRUTHLAB_TOKEN does not contain a token/],
    [submit(SOLUTION, env, `--token=${token}`), 64, /Other users can see your arguments/],
    [submit("nowhere.ts", env), 64, /There is no file nowhere\.ts/],
    [submit("/dev/null", env), 3, /The file is empty/],
  ];
  for (const [run, code, message] of cases) {
    const ended = await run;
    assert.match(ended.output, message);
    assert.equal(ended.code, code, ended.output);
    assert(!ended.output.includes(token), "it shows the token");
  }

  const body = new URLSearchParams({ revoke: "laptop" });
  const headers = { cookie };
  const revoked = await fetch(`${site.url}/account/tokens`, { method: "POST", body, headers });
  await revoked.body?.cancel();
  const refused = await submit(SOLUTION, env);
  assert.equal(refused.code, 77);
  assert.match(refused.output, /revoked.*Create a new one at .*\/account\/tokens/);
});

Deno.test("logout revokes the token", async () => {
  const env = { TRUTHLAB_TOKEN: (await makeToken()).token };

  const { code, output } = await runTask("submit", ["logout", "--server", site.url], env);

  assert.equal(code, 0, output);
  assert.equal((await submit(SOLUTION, env)).code, 77);
});

Deno.test("--help prints the complete help", async () => {
  const { code, output } = await runTask("submit", ["--help"]);

  assert.equal(code, 0);
  assert.match(output, /TRUTHLAB_TOKEN/);
});

Deno.test.afterAll(async () => {
  assert.equal(await site.stop(), 0);
});
