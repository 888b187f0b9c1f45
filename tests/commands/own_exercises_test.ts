/** An author's day with the installed command `truthlab`, beside a draft that does not even parse. */
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { dirname } from "node:path";
import { listFiles } from "@/files/hash_files.ts";
import { runTask } from "@/tests/server/run_task.ts";
import { copyFiles } from "@/tests/support/copy_files.ts";
import { PATIENCE_MS } from "@/tests/support/wait_until.ts";

/** The author's exercise starts as a copy of the one that is graded fastest, and replaces it. */
const SLUG = "judge-payments";
const SOLUTION = `solutions/${SLUG}/solution.ts`;
const GRADER = `graders/${SLUG}/grader.ts`;

const home = await Deno.realPath(await Deno.makeTempDir({ prefix: "author " }));
const own = `${home}/our exercises`;
const decode = (bytes: Uint8Array) => new TextDecoder().decode(bytes);
const info = await new Deno.Command(Deno.execPath(), { args: ["info", "--json"] }).output();
const env = {
  EXERCISES_DIR: own,
  CI: "",
  XDG_CACHE_HOME: `${home}/link`,
  // This folder already has all packages.
  DENO_DIR: JSON.parse(decode(info.stdout)).denoDir,
  PATH: `${dirname(Deno.execPath())}:${Deno.env.get("PATH")}`,
};

async function truthlab(line: string, expectedCode = 0, input = "") {
  const child = new Deno.Command("node", {
    args: [`${Deno.cwd()}/tools/truthlab.mjs`, ...line.split(" ")],
    cwd: own,
    env,
    stdin: "piped",
    stdout: "piped",
    stderr: "piped",
    signal: AbortSignal.timeout(2 * PATIENCE_MS),
  }).spawn();
  const [{ code, stdout, stderr }] = await Promise.all([
    child.output(),
    new Blob([input]).stream().pipeTo(child.stdin),
  ]);
  const [output, errors] = [stdout, stderr].map(decode);
  assert.equal(code, expectedCode, `${line}: ${output}${errors}`);
  return { output, errors };
}

const append = (path: string, text: string) =>
  Deno.writeTextFile(`${own}/${path}`, text, { append: true });

const read = (path: string) => Deno.readTextFile(`${own}/${path}`);

async function listBundles(): Promise<string[]> {
  return (await listFiles(home, ["truthlab"])).filter((path) =>
    /_fresh\/child-\w+\.js$/.test(path)
  );
}

const STEPS = {
  async "grade gives the verdict of a checkout, and builds no site"() {
    const args = [SLUG, `exercises/${SLUG}/starter.ts`, "--json"];
    const { output } = await truthlab(`grade ${args.join(" ")}`, 1);

    const expected = (await runTask("grade", args)).output;
    assert.equal(output.match(/"hashes": {[^}]+/)![0], expected.match(/"hashes": {[^}]+/)![0]);
    assert.ok(!existsSync(`${home}/truthlab/built`));
    assert.match((await truthlab("replay -", 0, output)).output, /the same, byte for byte/);
  },

  async "an edit of a hint builds nothing, and one of the grader replaces its bundle"() {
    const [first] = await listBundles();
    await append(`exercises/${SLUG}/hints.md`, "\n");
    await truthlab(`grade ${SLUG} solutions/${SLUG}/python/solution.py`);
    assert.deepEqual(await listBundles(), [first]);

    await append(GRADER, `export const count: number = "one";\n`);
    await truthlab(`grade ${SLUG} ${SOLUTION}`);
    assert.deepEqual((await listBundles()).map((path) => path === first), [false]);
  },

  async "check reports type errors with the author's paths"() {
    const { errors } = await truthlab(`check --quick ${SLUG}`, 1);
    assert.match(errors, new RegExp(`TS2322[^]* at ${own}/${GRADER}:\\d+`));
    copyFiles([GRADER], own);

    // Another check may be reading its own copies.
    const [bundle] = await listBundles();
    const copies = `${home}/${dirname(bundle)}/check`;
    await Deno.mkdir(`${copies}/other`, { recursive: true });
    await append(SOLUTION, `export const count: number = "one";\n`);
    const result = await truthlab(`check --quick ${SLUG}`, 1);
    assert.match(result.errors, new RegExp(`TS2322[^]* at ${SOLUTION}:\\d+`));
    assert.ok(existsSync(`${copies}/${SLUG}`) && existsSync(`${copies}/other`));
    copyFiles([SOLUTION], own);
  },

  async "check leads from a deleted file, type or field to the upgrade step"() {
    const oldLines = [
      'export { playStory } from "@/engine/story.ts";',
      'export type { Trial } from "@/engine/suite.ts";',
      "Object.assign(suite, { penalties: {} });",
    ];
    for (const line of oldLines) {
      await append(GRADER, `${line}\n`);
      const { errors } = await truthlab(`check --quick ${SLUG}`, 1);
      assert.match(errors, /grader\.ts[^]*"Upgrade steps" in CHANGELOG\.md/, line);
      copyFiles([GRADER], own);
    }
  },

  async "check reports a public script that misses its state"() {
    const examples = `exercises/${SLUG}/examples.ts`;
    const text = await Deno.readTextFile(examples);
    const changed = text.replace(/^ +command /m, "# @expect n1 crash\n$&");
    await Deno.writeTextFile(`${own}/${examples}`, changed);

    const { errors } = await truthlab(`check --quick ${SLUG}`, 1);

    assert.match(errors, new RegExp(`^exercises/${SLUG}: .* n1 has no new crash`, "m"));
    copyFiles([examples], own);
  },

  async "each syntax error takes one line, and a new workspace removes only unused ones"() {
    const unused = `${home}/truthlab/workspaces/earlier-version`;
    await Deno.mkdir(unused);
    await Deno.utime(unused, 0, 0);
    const bundles = await listBundles();

    const { errors } = await truthlab("check", 1);

    assert.deepEqual([existsSync(unused), await listBundles()], [false, bundles]);
    assert.match(errors, /^Cannot build the grader:\n(?:\w+\/draft\/\w+\.ts:1:\d+: .*\n){2}$/);
  },

  async "mutant writes to the author's folder, where gate finds the program"() {
    await Deno.remove(`${own}/solutions/${SLUG}`, { recursive: true });
    copyFiles([SOLUTION], own);
    const { output } = await truthlab(`mutant ${SLUG} unchanged`);
    const draft = `${own}/solutions/${SLUG}/wrong/unchanged.ts`;
    assert.ok(output.includes(`truthlab grade ${SLUG} "${draft}"`), output);

    const text = await Deno.readTextFile(draft);
    await Deno.writeTextFile(draft, text.replace(/FAILS: .*/, "FAILS: no-exception"));
    assert.match((await truthlab(`gate ${SLUG}`, 1)).output, /unchanged\.ts must fail/);
    await Deno.remove(draft);
  },

  async "new builds no site"() {
    const { output } = await truthlab("new exercise hello");

    assert.match(output, /then run: truthlab check/);
    assert.ok(
      existsSync(`${own}/solutions/hello`) && existsSync(`${own}/.truthlab/docs/writing.md`),
    );
    assert.ok(!existsSync(`${home}/truthlab/built`));
  },

  async "check writes the author's files, and reports problems of all kinds at once"() {
    const edit = async (path: string, from: string, to: string) =>
      Deno.writeTextFile(`${own}/${path}`, (await read(path)).replace(from, to));
    await edit("exercises/hello/exercise.ts", "2000", "3000");
    await edit("exercises/hello/exercise.ts", '"crash"]', '"crash", "power failure"]');
    await edit("exercises/hello/starter.ts", "DO:", "morrow:");
    await edit("exercises/hello/starter.ts", "count = 0", "count: string = 0");
    await edit("solutions/hello/solution.ts", "RETRY_MS = 100", "RETRY_MS = 5000");

    const { errors } = await truthlab("check hello", 1);

    assert.match(
      errors,
      /what the learner must write[^]*TS2322[^]*solution\.ts must pass, but failed answered/,
    );
    assert.match(await read("exercises/hello/README.md"), /answered within +\| 3 seconds/);
    assert.match(await read("exercises/hello/api.ts"), /sync\(\): void/);
  },

  async "check grades only what has changed, and never skips a program with an error"() {
    const check = async (code = 0) => (await truthlab("check again", code)).output;
    const description = `${own}/exercises/again/exercise.ts`;
    const edit = async (from: string, to: string) =>
      Deno.writeTextFile(description, (await Deno.readTextFile(description)).replace(from, to));
    await truthlab("new exercise again");
    assert.match(await check(), /^Graded 2 programs$/m);

    await edit("checkHints: SERVICE_HINTS", 'checkHints: { ...SERVICE_HINTS, answered: "Retry." }');
    await append("exercises/again/starter.ts", "// Good luck.\n");
    assert.match(await check(), /solution gets 100[^]*^Graded 1 program, and skipped 1 /m);

    await edit("count + amount", "count + 2 * amount");
    assert.match(await check(1), /^Graded 2 programs$/m);
    assert.match(await check(1), /^Graded 1 program, and skipped 1 /m);
  },

  async "score and hunt work on the author's programs"() {
    assert.match((await truthlab(`score ${SLUG}`)).output, /^\d programs: all graded as expected/m);
    const { output } = await truthlab(`hunt --effort 0 ${SLUG}`);
    assert.match(output, new RegExp(`^${SLUG}: \\d+ mutants of the solution`, "m"));
  },
};

Deno.test("the commands for authors work on EXERCISES_DIR", async (t) => {
  const folders = ["exercises", "graders", "solutions"].map((folder) => `${folder}/${SLUG}`);
  copyFiles(await listFiles(Deno.cwd(), folders), own);
  for (const path of ["exercises/draft/exercise.ts", "graders/draft/grader.ts"]) {
    await Deno.mkdir(dirname(`${own}/${path}`));
    await append(path, "export const half = (");
  }
  // Deno.symlink would need permission for all files.
  const link = `fs.symlinkSync(".", process.env.XDG_CACHE_HOME)`;
  assert.ok((await new Deno.Command("node", { args: ["-e", link], env }).output()).success);
  // An editor's settings must have no effect.
  await append("deno.json", `{ "imports": { "@/": "./nowhere/" } }`);

  for (const [name, step] of Object.entries(STEPS)) await t.step(name, step);
  await Deno.remove(home, { recursive: true });
});
