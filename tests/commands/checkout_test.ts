/**
 * Runs tasks as people do, and thus with their real permissions. The checkout, Deno and the data are
 * in a home folder with a space, and the temporary folder is behind a symbolic link, as on macOS.
 */
import assert from "node:assert/strict";
import { listFiles } from "@/lib/hash_files.ts";
import { readGraderScores } from "@/server/submissions/grader_score/score.ts";
import { VERSION } from "@/server/site/version.ts";
import { LANGUAGES } from "@/languages/languages.ts";
import { collectOutput } from "@/tests/server/start_site.ts";
import { copyFiles } from "@/tests/support/copy_files.ts";
import { PATIENCE_MS } from "@/tests/support/wait_until.ts";
import { listProject } from "@/tools/sources/list_sources.ts";

/** The exercise that is graded fastest. */
const SLUG = "judge-payments";

const home = await Deno.makeTempDir({ prefix: "home " });
const root = `${home}/truth lab`;
const env = {
  PATH: `${home}:${Deno.env.get("PATH")}`,
  TMPDIR: `${home}/var/`,
  DATA_DIR: `${home}/my data`,
  PORT: "0",
};

/** Starts a line in Deno's shell, where `$DENO` is the copy of Deno in the home folder. */
function start(line: string) {
  const process = new Deno.Command(Deno.execPath(), {
    args: ["task", "--quiet", "--eval", line],
    cwd: root,
    env: { ...env, DENO: `${home}/deno` },
    stdin: "null",
    stdout: "piped",
    stderr: "piped",
    signal: AbortSignal.timeout(3 * PATIENCE_MS),
  }).spawn();
  return { process, output: collectOutput(process) };
}

async function run(line: string, expectedCode = 0): Promise<string> {
  const { process, output } = start(line);
  const [{ code }] = await Promise.all([process.status, output.ended]);
  assert.equal(code, expectedCode, `${line}: ${output.text()}`);
  return output.text();
}

const task = (line: string, code?: number) => run(`"$DENO" task --quiet ${line}`, code);

async function edit(path: string, search: string | RegExp, replacement: string): Promise<void> {
  const text = await Deno.readTextFile(`${root}/${path}`);
  assert.notEqual(text.replace(search, replacement), text, `${search} is not in ${path}`);
  await Deno.writeTextFile(`${root}/${path}`, text.replace(search, replacement));
}

const STEPS = {
  async "start and deploy/start.sh serve the site, and stop gracefully"() {
    for (const line of ['"$DENO" task --quiet start', "deploy/start.sh"]) {
      const { process, output } = start(line);
      const [, url] = await output.find(/Truthlab is ready: (\S+)/);
      const page = await (await fetch(`${url}about/grader`)).text();
      process.kill("SIGTERM");
      assert.equal((await process.status).code, 0, output.text());
      assert.match(page, /measured with Truthlab \d/);
    }
  },

  async "generate, token, backup and restore work on the data"() {
    await task("generate --learners 3 --submissions 9 --without-examples");
    await task("token");
    await task("backup '../my backup.tar'");
    await Deno.remove(env.DATA_DIR, { recursive: true });
    await task("restore '../my backup.tar'");
    assert.ok((await Deno.stat(`${env.DATA_DIR}/truthlab.sqlite`)).size > 0);
  },

  async "exercise, grade and replay work on a learner's folder"() {
    await task("exercise gcounter '../my work'");
    await task("grade gcounter '../my work/program.ts' --json > ../verdict.json", 1);
    await task("replay - < ../verdict.json");
  },

  async "real keeps its nodes' files in the temporary folder"() {
    assert.match(await task("real --store solutions/raft-kv/solution.ts"), /^Linearizable/m);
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

  async "pack refuses a release whose score is out of date"() {
    await edit("deno.json", /"version": ".*"/, '"version": "9.0.0"');
    assert.match(await task("pack", 1), /no score: hello\n[^]*score --write --stale/);
  },
};

Deno.test("tasks work with a space in the home folder, and a linked temporary folder", async (t) => {
  // Copy the build too, which saves most of a new one. Other tests have folders named NAME-ID there.
  const built = [...Deno.readDirSync("_fresh")].filter(({ name }) =>
    /^\w+(?:\.json)?$|\.image$/.test(name)
  );
  const paths = await Promise.all(
    built.map(({ name, isFile }) => isFile ? [`_fresh/${name}`] : listProject(`_fresh/${name}`)),
  );
  copyFiles([...await listProject(), ...paths.flat()], root);
  await Deno.copyFile(Deno.execPath(), `${home}/deno`);
  await run("mkdir ../private && ln -s private ../var");

  for (const [name, step] of Object.entries(STEPS)) await t.step(name, step);
});
