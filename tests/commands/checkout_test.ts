/**
 * Runs every task as people do: in a terminal, as an ordinary user, and with its real permissions. The
 * checkout, Deno and the data are in a home folder with a space, and the temporary folder is behind a
 * symbolic link, as on macOS. The shell has variables that are common on university machines.
 */
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { listFiles } from "@/lib/hash_files.ts";
import { readGraderScores } from "@/server/submissions/grader_score/score.ts";
import { VERSION } from "@/server/site/version.ts";
import { LANGUAGES } from "@/languages/languages.ts";
import { copyFiles } from "@/tests/support/copy_files.ts";
import { listProject } from "@/tools/sources/list_sources.ts";
import { findFreePort } from "@/tools/test/start_postgres.ts";
import { handOver, runAsTester, runInTerminal, typeInTerminal } from "./ordinary_user.ts";
import { assertGrades, SANDBOX_LINE, SLUG, tryInstalledProgram } from "./try_installed_program.ts";

const home = await Deno.makeTempDir({ prefix: "home " });
const root = `${home}/truth lab`;
/** A proxy that refuses every connection. */
const CLOSED_PROXY = `http://127.0.0.1:${findFreePort()}`;
const env = {
  HOME: home,
  XDG_CACHE_HOME: `${home}/.cache`,
  DENO_DIR: `${home}/.cache/deno`,
  PATH: `${home}:${Deno.env.get("PATH")}`,
  TMPDIR: `${home}/var/`,
  DATA_DIR: `${home}/my data`,
  PORT: "0",
  DEEP_CHECK: "0",
  LD_LIBRARY_PATH: "/usr/local/lib",
  HTTP_PROXY: CLOSED_PROXY,
};
const shell = { cwd: root, env };
const usedTasks = new Set<string>();

function formatTask(line: string): string {
  usedTasks.add(line.split(" ")[0]);
  return `deno --quiet task ${line}`;
}

const run = (line: string, code?: number) => runInTerminal(line, shell, code);
const task = (line: string, code?: number) => run(formatTask(line), code);
const start = (line: string) => typeInTerminal(`exec ${line}`, shell);

async function edit(path: string, search: string | RegExp, replacement: string): Promise<void> {
  const text = await Deno.readTextFile(`${root}/${path}`);
  assert.notEqual(text.replace(search, replacement), text, `${search} is not in ${path}`);
  await Deno.writeTextFile(`${root}/${path}`, text.replace(search, replacement));
}

const STEPS = {
  async "a limit that is too low for the first start is reported in one line"() {
    const screen = await run(`ulimit -d 1000000; ${formatTask("start")}`, 1);

    assert.match(screen, /^Cannot build: this shell limits data memory .* to 1000000, .*$/);
  },

  async "a download that fails is reported in one line"() {
    const settings = `HTTPS_PROXY=${CLOSED_PROXY} DENO_DIR="$HOME/empty"`;

    const screen = await run(`${settings} ${formatTask("start")}`, 1);

    assert.match(
      screen,
      /^Cannot download packages .*refused.*: check the proxy in HTTPS_PROXY.*$/,
    );
  },

  async "Ctrl-C ends each phase of the first start, which shows what it is doing"() {
    for (const phase of [/Downloading packages/, /Building the site/, /Preparing the site/]) {
      const site = start(formatTask("start"));
      await site.see(phase);

      const { screen } = await site.quit();

      assert.doesNotMatch(screen, /error|\n\s+at /i);
    }
  },

  async "the next start grades, shows only its message, and has no package for tests"() {
    const site = start(formatTask("start"));
    const [, url] = await site.see(/Truthlab is ready: (\S+)\/\n/);
    await assertGrades(url);
    assert.match(await (await fetch(`${url}/about/grader`)).text(), /measured with Truthlab \d/);
    assert.match(await task(`submit logout --server ${url}`, 77), /token/);

    const { code, screen } = await site.quit();

    assert.equal(code, 0, screen);
    assert.ok(screen.includes(SANDBOX_LINE), screen);
    assert.match(screen, /\nThe data is in .*\. Press Ctrl-C to stop\.\n\^C$/);
    assert.match(screen, /^Truthlab is ready/);
    assert.ok(!existsSync(`${root}/node_modules/playwright-core`));
  },

  async "deploy/start.sh and dev serve the site, and grader waits for work"() {
    for (const line of ["deploy/start.sh", formatTask("dev")]) {
      const site = start(line);
      const [, url] = await site.see(/Truthlab is ready: (\S+)\/\n/);
      assert.equal((await (await fetch(`${url}/healthz`)).json()).ok, true);
      await site.quit();
    }
    const grader = start(formatTask("grader"));
    await grader.see(/Grading\. Sandbox/);
    assert.equal((await grader.quit()).code, 0);
  },

  async "generate works in a read-only checkout"() {
    await task("build");
    await run("chmod -R a-w _fresh && chmod a-w . node_modules");
    await task("generate --learners 2 --submissions 2 --without-examples")
      .finally(() => run("chmod -R u+w _fresh && chmod u+w . node_modules"));
  },

  async "generate, token, backup and restore work on the data"() {
    await task("generate --learners 3 --submissions 9 --without-examples");
    await task("token");
    await task("backup '../my backup.tar'");
    await run('rm -r "$DATA_DIR"');
    await task("restore '../my backup.tar'");
    assert.ok((await Deno.stat(`${env.DATA_DIR}/truthlab.sqlite`)).size > 0);
  },

  async "exercise, grade and replay work on a learner's folder"() {
    await task("exercise gcounter '../my work'");
    await task("grade gcounter '../my work/program.ts' --json > ../verdict.json", 1);
    await task("replay - < ../verdict.json");
  },

  async "the installed program's commands work, and its service starts"(t: Deno.TestContext) {
    await task("pack");
    await run("mkdir ../installed && tar -xzf truthlab-[0-9]*.tgz -C ../installed");
    await tryInstalledProgram(t, `${home}/installed/package`, shell);
  },

  async "real keeps its nodes' files in the temporary folder"() {
    const cluster = start(formatTask("real --store solutions/raft-kv/solution.ts"));
    await cluster.see(/[1-9]\d+ operations answered/);

    assert.match((await cluster.quit("q")).screen, /Linearizable/);
  },

  async "test lets tests use the temporary folder"() {
    assert.match(await task("test sandbox/os_sandbox_test.ts"), /^[1-9]\d* passed, 0 failed/m);
  },

  async "score --write stores both languages, and --stale continues where it stopped"() {
    // Keep the score short: only starters and solutions remain.
    for (const path of await listFiles(root, [`solutions/${SLUG}`])) {
      if (!path.includes("/solution.")) await Deno.remove(`${root}/${path}`);
    }
    await task(`score --write ${SLUG}`);
    for (const language of LANGUAGES) {
      const score = (await readGraderScores(root, language)).find(({ slug }) => slug === SLUG)!;
      assert.deepEqual([score.version, score.right], [VERSION, { count: 1, of: 1 }]);
    }
    copyFiles(["server/submissions/grader_score/score.json"], root);
    assert.match(await task(`score --write --stale ${SLUG}`), /^2 programs: all graded/m);
  },

  async "new, mutant and gate work on a new exercise"() {
    await task("new exercise hello");
    assert.match(await task("gate hello"), /^Updated .*plans\.json[^]*The gate passed/m);
    await task("mutant hello unchanged");
    await edit("solutions/hello/wrong/unchanged.ts", /FAILS: .*/, "FAILS: no-exception");
    assert.match(await task("gate hello", 1), /unchanged\.ts must fail no-exception, but no plan/);
  },

  async "the other tasks run, as far as they can in seconds"() {
    await task("check --quick retry-twice", 64);
    await task("hunt retry-twice", 64);
    await task("bench shrink-size");
    await task("ok --help");
    await task("migrate:postgres", 1);
  },

  async "pack refuses a release whose score is out of date"() {
    await edit("deno.json", /"version": ".*"/, '"version": "9.0.0"');
    assert.match(await task("pack", 1), /no score: hello\n[^]*score --write --stale/);
  },
};

Deno.test("every task works for an ordinary user in a terminal", async (t) => {
  // Copy most of the build, which saves time. Other tests have folders named NAME-ID there.
  const built = [...Deno.readDirSync("_fresh")].filter(({ name }) =>
    /^\w+(?:\.json)?$|\.image$/.test(name) && !/^(?:styles|running)\b/.test(name)
  );
  const paths = await Promise.all(
    built.map(({ name, isFile }) => isFile ? [`_fresh/${name}`] : listProject(`_fresh/${name}`)),
  );
  copyFiles([...await listProject(), ...paths.flat()], root);
  await Deno.copyFile(Deno.execPath(), `${home}/deno`);
  const info = await new Deno.Command(Deno.execPath(), { args: ["info", "--json"] }).output();
  const { npmCache } = JSON.parse(new TextDecoder().decode(info.stdout));
  // With the downloaded packages, the test needs no network.
  await runAsTester(`mkdir -p "$1" && cp -R "$2" "$1/npm"`, env.DENO_DIR, npmCache);
  await handOver(home);
  await run("mkdir ../private && ln -s private ../var");

  for (const [name, step] of Object.entries(STEPS)) await t.step(name, step);

  const { tasks } = JSON.parse(await Deno.readTextFile("deno.json"));
  assert.deepEqual([...usedTasks].sort(), Object.keys(tasks).sort());
});
