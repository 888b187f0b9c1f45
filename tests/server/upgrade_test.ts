/**
 * Each release's own code made its backup in tests/releases. Ada submitted a wrong and a right
 * vector clock. From 1.1.0 on, she also has a draft, and `generate` has added a class. From 1.2.0 on,
 * she has a submission and a draft in Python. From 1.4.0 on, the class has sections and excuses.
 * From 1.5.0 on, Ada is in a second class, which was archived before she passed. She then became its
 * instructor. Her failing grade there must stay. From 1.6.0 on, her account has progress. From
 * 1.7.0 on, she has solved a warm-up, and shared a failing run of `retry-once`.
 */
import assert from "node:assert/strict";
import { DatabaseSync } from "node:sqlite";
import { decodeSharedRun } from "@/lib/decode_shared_run.ts";
import { refreshStandings } from "@/server/classes/grades/standings.ts";
import { DATABASE_FILE } from "@/server/data_files.ts";
import { openDatabase } from "@/server/db/open_database.ts";
import { unpackBackup } from "@/tools/backup/unpack_backup.ts";
import releases from "@/server/backups/releases.json" with { type: "json" };
import { createBrowserClient } from "./create_browser_client.ts";
import { runTask } from "./run_task.ts";
import { startSite } from "./start_site.ts";

const ACCOUNT = { email: "ada@example.org", password: "a few plain words" };

/** Tables whose rows expire, or are computed again. */
const TRANSIENT_TABLE = /^(?:kysely_.*|heartbeats|limits|sessions)$/;

const VERSIONS = Object.keys(releases);

function isSince(first: string, version: string): boolean {
  return VERSIONS.indexOf(version) >= VERSIONS.indexOf(first);
}

async function restore(version: string, folder: string): Promise<string> {
  const packed = (await Deno.open(`tests/releases/${version}.backup.tar.gz`)).readable;
  await Deno.writeFile(`${folder}/backup.tar`, packed.pipeThrough(new DecompressionStream("gzip")));
  const restored = await runTask("restore", [`${folder}/backup.tar`], {
    DATA_DIR: `${folder}/data`,
  });
  assert.equal(restored.code, 0, restored.output);
  return `${folder}/data`;
}

function query(dataDir: string, statement: string) {
  using db = new DatabaseSync(`${dataDir}/${DATABASE_FILE}`, { readOnly: true });
  return db.prepare(statement).all();
}

function countRows(dataDir: string, table: string): number {
  return query(dataDir, `select count(*) as count from "${table}"`)[0].count;
}

/** Returns a function that reads a page, after posting a form that signs in. */
async function signIn(url: string, path: string, fields: Record<string, string>) {
  const request = createBrowserClient(url);
  await (await request(url + path, { method: "POST", body: new URLSearchParams(fields) })).text();
  return async (page: string) => {
    const response = await request(url + page);
    assert.equal(response.status, 200, page);
    return await response.text();
  };
}

async function assertLearnerWork(url: string, version: string): Promise<void> {
  const read = await signIn(url, "/account/sign-in", ACCOUNT);
  const attempts = JSON.parse(await read("/api/exercises/vector-clock/attempts"));
  const readDraft = async (language: string) =>
    JSON.parse(await read(`/api/exercises/gcounter/draft?language=${language}`)).source;
  const [hasDraft, hasPython] = [isSince("1.1.0", version), isSince("1.2.0", version)];

  assert.deepEqual(attempts.map(({ verdict }) => verdict).sort((a, b) => a.score - b.score), [
    { verdict: "failed", score: version === "1.0.0" ? 42 : 0 },
    { verdict: "passed", score: 100 },
    ...hasPython ? [{ verdict: "passed", score: 100 }] : [],
  ]);
  assert.match(await read(`/submissions/${attempts[0].id}`), /Vector clocks/i);
  assert.equal(await readDraft("typescript"), hasDraft ? "// A draft\n" : "");
  assert.equal(await readDraft("python"), hasPython ? "# A draft\n" : "");
  const progress = JSON.parse(await read("/api/progress"));
  const stage = progress["stages|fenced-lock|typescript|bestCount"];
  assert.deepEqual(stage, isSince("1.6.0", version) ? [0, 5, "5"] : undefined);
  if (isSince("1.7.0", version)) assert.match(progress["warm-ups|majority"][2], /Ada's warm-up/);
}

async function assertSharedRun(url: string, dataDir: string): Promise<void> {
  const [{ id }] = query(dataDir, "select id from shares");
  const html = await (await fetch(`${url}/t/${id}`)).text();
  // The page hands the run to its script as one long text in base64url.
  const run = await decodeSharedRun(html.match(/[\w-]{500,}/)![0]);
  assert.match(run.message, /n2 told a customer that order A1 is paid/);
  assert.match(run.counterexample.program, /export class/);
}

/** Lists the stored grades, in the shape of the export. */
function readGrades(dataDir: string): string[] {
  const columns = "learner_id as learnerId, slug, state, score, is_late as isLate, attempts";
  return query(dataDir, `select ${columns} from standings`).map(describeGrade).sort();
}

/** The export shows an excuse in place of the stored grade. */
function applyExcuses(dataDir: string, grades: readonly string[]): string[] {
  const columns = query(dataDir, "pragma table_info(extensions)").map(({ name }) => name);
  if (!columns.includes("is_excuse")) return [...grades];
  const excuses = query(dataDir, "select learner_id, slug from extensions where is_excuse = 1");
  return excuses.reduce((rest, { learner_id, slug }) => {
    const stored = rest.find((grade) => grade.startsWith(`${learner_id} ${slug} `));
    const attempts = stored?.split(" ").at(-1) ?? 0;
    const excused = describeGrade({ learnerId: learner_id, slug, state: "excused", attempts });
    return [...rest.filter((grade) => grade !== stored), excused];
  }, [...grades]).sort();
}

function describeGrade(grade: Record<string, unknown>): string {
  const { learnerId, slug, state, score, isLate, attempts } = grade;
  return [learnerId, slug, state, score, Boolean(isLate), attempts].join(" ");
}

async function recomputeGrades(dataDir: string): Promise<void> {
  await using db = await openDatabase(dataDir);
  await db.deleteFrom("standings").execute();
  for (const { id } of query(dataDir, "select id from cohorts")) {
    await refreshStandings(db, { cohortId: id });
  }
}

async function assertClasses(url: string, dataDir: string, released: string[]): Promise<void> {
  const { stdout: token } = await runTask("token", [], { DATA_DIR: dataDir });
  const read = await signIn(url, "/teach/open", { token: token.trim() });
  const exportedGrades: string[] = [];
  for (const { id } of query(dataDir, "select id from cohorts")) {
    await read(`/teach/cohorts/${id}`);
    const grades = await read(`/teach/cohorts/${id}/exports/grades`);
    const exported = JSON.parse(await read(`/teach/cohorts/${id}/exports/grades?format=json`));
    const begun = exported.grades.filter(({ state }) => state !== "not begun");
    exportedGrades.push(...begun.map(describeGrade));
    const members = query(
      dataDir,
      `select name from learners join memberships on learner_id = id where cohort_id = '${id}'`,
    );
    assert.deepEqual(members.filter(({ name }) => !grades.includes(name.split(" ")[0])), []);
  }
  assert.deepEqual(exportedGrades.sort(), released);
}

for (const version of VERSIONS) {
  Deno.test(`the backup of ${version} opens with all its rows, accounts and grades`, async () => {
    const folder = await Deno.makeTempDir();
    const dataDir = await restore(version, folder);
    // The site migrates the data, so only the backup shows what the release stored.
    const original = await Deno.makeTempDir({ dir: folder });
    await unpackBackup(`${folder}/backup.tar`, original);
    const rowCounts = query(original, "select name from sqlite_master where type = 'table'")
      .filter(({ name }) => !TRANSIENT_TABLE.test(name))
      .map(({ name }) => [name, countRows(original, name)])
      .filter(([, count]) => count > 0);
    const grades = readGrades(original);
    assert.equal(grades.length > 0, version !== "1.0.0");

    const site = await startSite(dataDir, { GRADERS: "0" });
    try {
      await assertLearnerWork(site.url, version);
      if (isSince("1.7.0", version)) await assertSharedRun(site.url, dataDir);
      await assertClasses(site.url, dataDir, applyExcuses(original, grades));
    } finally {
      assert.equal(await site.stop(), 0);
    }

    assert.deepEqual(rowCounts.filter(([table, count]) => countRows(dataDir, table) < count), []);
    await recomputeGrades(dataDir);
    assert.deepEqual(readGrades(dataDir), grades);
    await Deno.remove(folder, { recursive: true });
  });
}
