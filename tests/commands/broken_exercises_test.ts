/** A site starts without the own exercises that are broken. A clone's build takes the same steps. */
import assert from "node:assert/strict";
import { dirname } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { listFiles } from "@/files/hash_files.ts";
import { DATABASE_FILE } from "@/server/data_files.ts";
import { collectOutput, startSite } from "@/tests/server/start_site.ts";
import { unpackRelease } from "@/tests/support/storage/released_data.ts";
import { PATIENCE_MS, waitUntil } from "@/tests/support/wait_until.ts";

const ORIGINAL = "judge-payments";
/** A class of the release uses it, and so does the chapter. */
const REPLACED = "vector-clock";

/** A file, the text to append to it or null to delete it, and the problem that the start names. */
const FAULTS: readonly (readonly [string, string | null, RegExp])[] = [
  [`graders/${REPLACED}/grader.ts`, "export const half = (", /grader\.ts:\d+:\d+: Unexpected end/],
  ["graders/no-grader/grader.ts", null, /grader\.ts is missing/],
  ["graders/exits/grader.ts", "Deno.exit(0);", /It ends the process/],
  ["exercises/throws/examples.ts", 'throw new Error("Oops");', /examples\.ts:\d+:\d+: Oops/],
  ["exercises/no-task/README.md", null, /README\.md is missing/],
];

const home = await Deno.realPath(await Deno.makeTempDir());
const DATA_DIR = await unpackRelease("1.7.0");
const info = await new Deno.Command(Deno.execPath(), { args: ["info", "--json"] }).output();
const env = {
  EXERCISES_DIR: `${home}/own`,
  XDG_CACHE_HOME: `${home}/cache`,
  // This folder already has all packages.
  DENO_DIR: JSON.parse(new TextDecoder().decode(info.stdout)).denoDir,
  PATH: `${dirname(Deno.execPath())}:${Deno.env.get("PATH")}`,
  DATA_DIR,
  PORT: "0",
  DEEP_CHECK: "0",
};

async function copyExercise(from: string, to: string): Promise<void> {
  const folders = ["exercises", "graders", "solutions"].map((folder) => `${folder}/${from}`);
  for (const path of await listFiles(".", folders)) {
    const copy = `${env.EXERCISES_DIR}/${path.replace(from, to)}`;
    await Deno.mkdir(dirname(copy), { recursive: true });
    await Deno.writeTextFile(copy, (await Deno.readTextFile(path)).replaceAll(from, to));
  }
}

function truthlab(line: string) {
  const child = new Deno.Command("node", {
    args: ["tools/truthlab.mjs", ...line.split(" ")],
    env,
    stdin: "null",
    stdout: "piped",
    stderr: "piped",
    signal: AbortSignal.timeout(5 * PATIENCE_MS),
  }).spawn();
  const output = collectOutput(child);
  return {
    child,
    output,
    async [Symbol.asyncDispose]() {
      if (!output.hasEnded()) child.kill();
      await Promise.all([child.status, output.ended]);
    },
  };
}

function query(statement: string) {
  using db = new DatabaseSync(`${DATA_DIR}/${DATABASE_FILE}`, { readOnly: true });
  return db.prepare(statement).all();
}

/** Stores submissions in this order, on a site that does not grade. */
async function queueSubmissions(slugs: readonly string[]): Promise<void> {
  const site = await startSite(DATA_DIR, { GRADERS: "0" });
  for (const slug of slugs) {
    const response = await fetch(`${site.url}/api/submissions`, {
      method: "POST",
      headers: { "Content-Type": "application/json" },
      body: JSON.stringify({ slug, source: "// Waiting" }),
    });
    assert.equal(response.status, 201, await response.text());
  }
  await site.stop();
}

Deno.test("broken own exercises are named and left out, and their work is kept", async () => {
  await copyExercise(ORIGINAL, "works");
  for (const [path, text] of FAULTS) {
    const slug = path.split("/")[1];
    await copyExercise(slug === REPLACED ? slug : ORIGINAL, slug);
    const file = `${env.EXERCISES_DIR}/${path}`;
    if (text === null) await Deno.remove(file);
    else await Deno.writeTextFile(file, text, { append: true });
  }
  await queueSubmissions([REPLACED, ORIGINAL]);
  const readGrades = () => query(`select * from standings where slug = '${REPLACED}'`);
  const listWaiting = () =>
    query("select slug from submissions where source = '// Waiting' and state <> 'done'")
      .map(({ slug }) => slug);
  const grades = readGrades();
  assert.notEqual(grades.length, 0);

  await using site = truthlab("start");

  const [, url] = await site.output.find(/is ready: (\S+)\/[^]*Stop with/, 4 * PATIENCE_MS);
  for (const [path, , problem] of FAULTS) {
    const warning = `exercise ${path.split("/")[1]} is left out .*${problem.source}`;
    assert.match(site.output.text(), new RegExp(warning));
  }
  assert.match(site.output.text(), /Private until a class opens them: works\n/);
  for (const [path, status] of [["/", 200], ["/find", 200], [`/exercises/${REPLACED}`, 404]]) {
    const response = await fetch(url + path);
    assert.equal(response.status, status, await response.text());
  }
  await waitUntil("the later submission is graded", () => !listWaiting().includes(ORIGINAL));
  assert.deepEqual([listWaiting(), readGrades()], [[REPLACED], grades]);

  await using check = truthlab("check --quick no-grader");
  assert.equal((await check.child.status).code, 1);
  await check.output.find(/grader\.ts/);

  site.child.kill("SIGKILL");
  await waitUntil("no process of the site is left", site.output.hasEnded);
});
