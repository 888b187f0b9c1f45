/** Runs every task in a terminal, as an ordinary user. `first_start_test.ts` has more on `start`. */
import assert from "node:assert/strict";
import { listFiles } from "@/files/hash_files.ts";
import { readGraderScores } from "@/server/submissions/grader_score/score.ts";
import { VERSION } from "@/server/version.ts";
import { LANGUAGES } from "@/languages/languages.ts";
import { copyFiles } from "@/tests/support/copy_files.ts";
import { SLUG, tryInstalledProgram } from "./try_installed_program.ts";
import {
  env,
  formatTask,
  home,
  resetCheckout,
  root,
  run,
  shell,
  start,
  task,
  usedTasks,
} from "./user_checkout.ts";

async function edit(path: string, search: string | RegExp, replacement: string): Promise<void> {
  const text = await Deno.readTextFile(`${root}/${path}`);
  assert.notEqual(text.replace(search, replacement), text, `${search} is not in ${path}`);
  await Deno.writeTextFile(`${root}/${path}`, text.replace(search, replacement));
}

const STEPS = {
  async "start, deploy/start.sh and dev serve the site, and grader waits for work"() {
    for (const line of [formatTask("start"), "deploy/start.sh", formatTask("dev")]) {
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
    // Lines run together here, so a smaller count could begin with a digit of the line before.
    await cluster.see(/\d,\d{3} operations answered/);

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
    await task("mutant hello forgetful");
    await edit("solutions/hello/wrong/forgetful.ts", /FAILS: .*/, "FAILS: one-copy");
    await edit("solutions/hello/wrong/forgetful.ts", /this\.context\.save\(.*/, "");
    assert.match(await task("gate hello"), /^Updated .*plans\.json[^]*The gate passed/m);
    await task("mutant hello unchanged");
    await edit("solutions/hello/wrong/unchanged.ts", /FAILS: .*/, "FAILS: no-exception");
    assert.match(await task("gate hello", 1), /unchanged\.ts must fail no-exception, but no plan/);
  },

  async "the other tasks run, as far as they can in seconds"() {
    await task("new section time-travel");
    await Deno.remove(`${root}/content/time_travel.mdx`);
    await task("check --quick retry-twice", 64);
    await task("hunt retry-twice", 64);
    await task("bench engine-bundle");
    await task("ok --version");
    await task("submit --version");
    await task("migrate", 1);
    await task("migrate:postgres", 1);
  },

  async "pack refuses a release whose score is out of date"() {
    await edit("deno.json", /"version": ".*"/, '"version": "9.0.0"');
    assert.match(await task("pack", 1), /no score: hello\n[^]*score --write --stale/);
  },
};

Deno.test("every task works for an ordinary user in a terminal", async (t) => {
  await resetCheckout();

  for (const [name, step] of Object.entries(STEPS)) await t.step(name, step);

  const { tasks } = JSON.parse(await Deno.readTextFile("deno.json"));
  assert.deepEqual([...usedTasks].sort(), Object.keys(tasks).sort());
});
