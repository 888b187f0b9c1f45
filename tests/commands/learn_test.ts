/** The program for learners' own editors, from its package to the verdict. */
import assert from "node:assert/strict";
import { resolve } from "node:path";
import { unpackTar } from "modern-tar";
import { collectOutput, startSite } from "@/tests/server/start_site.ts";
import { fillForm } from "@/tests/support/fill_form.ts";
import { PATIENCE_MS } from "@/tests/support/wait_until.ts";
import { writeExerciseFolder } from "@/tools/exercise/exercise_folder.ts";
import { startCheckProcess, startPublicChecks } from "@/tools/exercise/start_public_checks.ts";
import { toTimeFields } from "@/tests/support/to_time_fields.ts";

const COHORT_FIELDS = {
  name: "Winter term",
  timeZone: "UTC",
  lateRule: "refuse",
  latePercent: "10",
  hiddenNames: "all",
  solutionsOpen: "passed and due",
};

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
    await (await fetch(`${site.url}/chapter/run-it-for-real`)).text(),
    await (await fetch(`${site.url}/account/tokens`, { method: "POST", body })).text(),
  ];

  assert.match(pages[0], /learn\.tgz vector-clock --language python</);
  for (const page of pages) {
    const commands = new Set(page.match(/npx [^<]*?learn\.tgz/g));
    assert.deepEqual(
      commands,
      new Set([`npx --yes --allow-remote=all --fetch-retries=0 ${site.url}/learn.tgz`]),
    );
  }
});

const SOLUTION = resolve("solutions/vector-clock/solution.ts");

interface RunOptions {
  readonly cwd?: string;
  readonly token?: string;
  /** Cookie of the browser that allows a sign-in. Without one, a sign-in fails the test. */
  readonly cookie?: string;
}

/** Runs the learner's program with a home folder of its own. */
async function run(home: string, words: string[], { cwd, token = "", cookie }: RunOptions = {}) {
  // `process.exit` skips this event. On Windows, it can crash Node after a request.
  const preload = `${home}/preload.mjs`;
  await Deno.writeTextFile(preload, `process.once("beforeExit", () => console.log("Ended"));`);
  await using child = new Deno.Command(Deno.execPath(), {
    args: ["run", "--no-prompt", "--no-config", "--allow-read", "--allow-env", "--allow-sys"]
      .concat(`--allow-write=${home}`, `--allow-net=${new URL(site.url).host}`)
      .concat(`--preload=${preload}`, resolve("_fresh/learn/program.mjs"), words),
    cwd,
    env: { HOME: home, XDG_CONFIG_HOME: "", TRUTHLAB_TOKEN: token, TRUTHLAB_SITE: site.url },
    stdout: "piped",
    stderr: "piped",
    signal: AbortSignal.timeout(PATIENCE_MS),
  }).spawn();
  const errors = new Response(child.stderr).text();
  let output = "";
  let isAllowed = false;
  for await (const part of child.stdout.pipeThrough(new TextDecoderStream())) {
    output += part;
    const [, code, url] = output.match(/it shows (\S+):\s+(\S+)\s/) ?? [];
    if (url === undefined || isAllowed) continue;
    assert.ok(cookie !== undefined, output);
    assert.ok((await (await fetch(url)).text()).includes(code));
    const fields = Object.fromEntries(new URL(url).searchParams);
    assert.match((await post("/account/tokens/allow", fields, cookie)).text, /is connected/);
    isAllowed = true;
  }
  return { code: (await child.status).code, output: output + await errors };
}

async function post(path: string, fields: Record<string, string>, cookie = "") {
  const body = await fillForm(fetch, site.url + path, fields, { cookie });
  const init = { method: "POST", body, headers: { cookie }, redirect: "manual" } as const;
  const response = await fetch(site.url + path, init);
  const cookies = response.headers.getSetCookie().map((each) => each.split(";")[0]);
  const location = response.headers.get("location") ?? "";
  return { text: await response.text(), cookie: cookies.join("; "), location };
}

async function withHome(body: (home: string) => Promise<void>): Promise<void> {
  const home = await Deno.makeTempDir();
  try {
    await body(home);
  } finally {
    await Deno.remove(home, { recursive: true });
  }
}

Deno.test("a program is submitted from below its folder, and logout revokes the token", () =>
  withHome(async (home) => {
    const files = { "program.ts": await Deno.readTextFile(SOLUTION) };
    await writeExerciseFolder({ slug: "vector-clock", files }, `${home}/clocks`);
    const cwd = `${home}/clocks/notes`;
    await Deno.mkdir(cwd);

    const { code, output } = await run(home, ["submit", "vector-clock"], { cwd, cookie: "" });
    assert.equal(code, 0, output);
    assert.match(output, /Vector clocks: passed, 100 of 100 points/);
    assert.match(output, /^Submitted as .+ \(anonymous, not in a class\): \.\.\/program\.ts$/m);
    assert.match(output, /^Ended$/m);

    const tokenFile = `${home}/.config/truthlab/${new URL(site.url).host.replace(":", "_")}.token`;
    const token = await Deno.readTextFile(tokenFile);
    assert.equal((await run(home, ["logout"])).code, 0);
    await assert.rejects(Deno.stat(tokenFile), Deno.errors.NotFound);
    const revoked = await run(home, ["submit", "vector-clock", SOLUTION], { token });
    assert.equal(revoked.code, 77);
    assert.match(revoked.output, /TRUTHLAB_TOKEN: .*revoked/);
  }));

Deno.test("real takes the store from the site, and says what is missing", () =>
  withHome(async (home) => {
    const options = { cwd: home, cookie: "" };
    const withoutStore = await run(home, ["real"], options);
    assert.equal(withoutStore.code, 64);
    assert.match(withoutStore.output, /To fetch your programs.*You have no store yet/s);

    await run(home, ["submit", "raft-kv", SOLUTION], options);
    const withoutRaft = await run(home, ["real", "--raft", "site"], options);
    assert.equal(withoutRaft.code, 64);
    assert.match(withoutRaft.output, /You have not passed raft-persistence on the site/);
  }));

Deno.test("the public checks explain a failure on Node", async () => {
  const command = { program: "node", args: ["_fresh/learn/checks.mjs", "raft-kv"] };
  const env = { PATH: Deno.env.get("PATH")! };
  const starter = await Deno.readTextFile("exercises/raft-kv/starter.ts");

  const outcome = await startPublicChecks(
    startCheckProcess({ ...command, env }),
    { language: "typescript", source: starter },
    () => {},
  ).outcome;

  assert.equal("verdict" in outcome ? outcome.verdict : JSON.stringify(outcome), "failed");
});

Deno.test("the watcher gives one first answer in a pipe, and then the result", () =>
  withHome(async (home) => {
    const files = { "program.ts": await Deno.readTextFile(SOLUTION) };
    await writeExerciseFolder({ slug: "vector-clock", files }, `${home}/vector-clock`);
    await using child = new Deno.Command("node", {
      args: [resolve("_fresh/learn/program.mjs"), "vector-clock"],
      cwd: home,
      env: { XDG_CACHE_HOME: home, TRUTHLAB_SITE: site.url },
      stdout: "piped",
      stderr: "piped",
    }).spawn();

    const { input } = await collectOutput(child).find(/To run the hidden checks/);

    assert.match(input!, /stop\.\n\n\S+ +No failures so far.*\n\S+ +all \d+ public checks passed/i);
  }));

Deno.test("Python is downloaded and checked on Node, and program.py is submitted", () =>
  withHome(async (home) => {
    await using child = new Deno.Command("node", {
      args: [resolve("_fresh/learn/program.mjs"), "vector-clock", "--language", "python"],
      cwd: home,
      env: { XDG_CACHE_HOME: home, TRUTHLAB_SITE: site.url },
      stdout: "piped",
      stderr: "null",
      signal: AbortSignal.timeout(PATIENCE_MS),
    }).spawn();
    const program = `${home}/vector-clock/program.py`;
    let output = "";
    for await (const part of child.stdout.pipeThrough(new TextDecoderStream())) {
      output += part;
      if (/Warning, |our fault/.test(output)) break;
      if (!part.includes("Hint:")) continue;
      const source = await Deno.readTextFile(program);
      await Deno.writeTextFile(program, source.replace("def create()", "def create(self)"));
    }
    assert.match(output, /^Wrote vector-clock\/program\.py[^]*public checks[^]*Hint:[^]*Values on/);
    assert.match(output, /Warning, line \d+: `create` is a function and not a method/);

    await Deno.writeTextFile(program, "def broken(:\n");
    const submitted = await run(home, ["submit", "vector-clock"], { cwd: home, cookie: "" });

    assert.equal(submitted.code, 3, submitted.output);
    assert.match(submitted.output, /SyntaxError: invalid syntax/);
  }));

Deno.test("the watcher and submit refuse the same files in the same words, and submit nothing", () =>
  withHome(async (home) => {
    const program = `${home}/clocks/program.ts`;
    const files = { "program.ts": "" };
    await writeExerciseFolder({ slug: "vector-clock", files }, `${home}/clocks`);
    await using child = new Deno.Command("node", {
      args: [resolve("_fresh/learn/program.mjs"), "vector-clock", `${home}/clocks`],
      env: { TRUTHLAB_SITE: site.url },
      stdout: "piped",
      signal: AbortSignal.timeout(PATIENCE_MS),
    }).spawn();
    const reader = child.stdout.pipeThrough(new TextDecoderStream()).getReader();
    let output = "";
    const cases = [
      [new Uint8Array([0x2f, 0x2f, 0xe4]), /save it as UTF-8/],
      [new TextEncoder().encode("def create():\n    return {}\n"), /looks like Python/],
    ] as const;

    for (const [bytes, message] of cases) {
      await Deno.writeFile(program, bytes);
      // Without a cookie, an attempt to sign in fails the test.
      const refused = await run(home, ["submit", "vector-clock", program]);

      assert.equal(refused.code, 3, refused.output);
      assert.match(refused.output, message);
      while (!output.includes(refused.output.trim().split("\n").at(-1)!)) {
        const { value } = await reader.read();
        assert.ok(value !== undefined, output);
        output += value;
      }
    }
    await reader.cancel();
  }));

Deno.test("a refusal gives its reason and the learner's name, and keeps the sign-in", () =>
  withHome(async (home) => {
    const owner = (await post("/teach/open", { token: site.token })).cookie;
    const { location } = await post("/teach/cohorts/new", COHORT_FIELDS, owner);
    const [cohortPath] = location.match(/\/teach\/cohorts\/[^/?]+/)!;
    const times = { opens: "2999-01-01T00:00", due: "2999-01-02T00:00" };
    await post(`${cohortPath}/exercises`, toTimeFields("vector-clock", times), owner);
    const people = await fetch(`${site.url}${cohortPath}/people`, { headers: { cookie: owner } });
    const [, code] = (await people.text()).match(/sign-up\?code=([\w-]+)/)!;
    const { cookie } = await post("/account/sign-up", {
      code,
      name: "Ada",
      email: "ada@uni.example",
      password: "correct horse battery",
    });

    for (const options of [{ cookie }, {}]) {
      const refused = await run(home, ["submit", "vector-clock", SOLUTION], options);

      assert.equal(refused.code, 77, refused.output);
      assert.match(refused.output, /opens.*\n.*signed in as Ada \(class: Winter term\)/);
    }
  }));

Deno.test.afterAll(async () => {
  assert.equal(await site.stop(), 0);
});
