import assert from "node:assert/strict";
import { openDatabase } from "@/server/db/open_database.ts";
import { Random } from "@/engine/world/random.ts";
import { openGrader } from "@/server/submissions/grader/grader.ts";
import { removeVerdictTimes, type SubmissionVerdict } from "@/server/submissions/grader/verdict.ts";
import { startSite, type TestSite } from "@/tests/server/start_site.ts";
import { killProcess, listProcesses } from "@/tests/support/list_processes.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { createTestStorage } from "../support/storage/test_storage.ts";

/** An exercise with a quick suite. */
const SLUG = "byzantine-generals";
/** Number of times that the site is killed. Use `KILLS=100` for a thorough run. */
const KILLS = Number(Deno.env.get("KILLS") ?? 3);
/** Seed for the programs and the times of the kills. `KILL_SEED=7` tries others. */
const SEED = Number(Deno.env.get("KILL_SEED") ?? 1);
/** Maximum number of health checks that the site answers between an acknowledgment and its death. */
const LIFE_REQUESTS_MAX = 500;
/** In every third life of the site, its grading child processes are killed first. */
const LIVES_PER_CHILD_KILL = 3;
const LEARNERS = 3;
/** Maximum number of submissions by each learner before the site is killed. */
const SUBMISSIONS_MAX = 2;

const random = new Random(SEED, "kills");

const starter = await Deno.readTextFile(`exercises/${SLUG}/starter.ts`);
const PROGRAMS = [
  starter,
  await Deno.readTextFile(`solutions/${SLUG}/solution.ts`),
  "export function create( {\n",
  `${starter}\nfor (;;);\n`,
];

/** Source of each acknowledged submission, by id. */
type Acknowledged = Map<string, string>;

async function submitUntilKilled(url: string, acknowledged: Acknowledged): Promise<void> {
  let cookie = "";
  for (let count = 0; count < SUBMISSIONS_MAX; count++) {
    const source = random.pick(PROGRAMS);
    try {
      const response = await fetch(`${url}/api/submissions`, {
        method: "POST",
        headers: { "Content-Type": "application/json", cookie },
        body: JSON.stringify({ slug: SLUG, source }),
      });
      const { id } = await response.json();
      assert.equal(response.status, 201);
      acknowledged.set(id, source);
      cookie = response.headers.get("set-cookie")?.split(";")[0] ?? cookie;
    } catch (error) {
      if (error instanceof assert.AssertionError) throw error;
      // The site was killed before it responded, so it has acknowledged nothing.
      return;
    }
  }
}

/** Starts the site, submits programs, and kills it. */
async function runUntilKilled(
  kill: number,
  start: () => Promise<TestSite>,
  acknowledged: Acknowledged,
): Promise<void> {
  const site = await start();
  // Most lives are short, so that the site also dies while it stores other submissions.
  const requestCount = random.unit() ** 2 * LIFE_REQUESTS_MAX;
  const countBefore = acknowledged.size;
  const learners = Promise.all(
    Array.from({ length: LEARNERS }, () => submitUntilKilled(site.url, acknowledged)),
  );
  await waitUntil("a submission is acknowledged", () => acknowledged.size > countBefore);
  await checkHealth(site, requestCount / 2);
  if (kill % LIVES_PER_CHILD_KILL === 0) await killChildren(site.pid);
  await checkHealth(site, requestCount / 2);
  await site.kill();
  await learners;
}

/** Lets the site work for a while, measured by its own speed and not by a clock. */
async function checkHealth({ url }: TestSite, times: number): Promise<void> {
  for (let count = 0; count < times; count++) await (await fetch(`${url}/healthz`)).text();
}

/** Kills all child processes of a site, whether idle or grading. */
async function killChildren(pid: number): Promise<void> {
  const children = (await listProcesses()).filter(({ parent }) => parent === pid);
  await Promise.all(children.map((child) => killProcess(child.pid)));
}

/** Returns a verdict as text, without the times that it took. */
function canonical(verdict: SubmissionVerdict): string {
  return JSON.stringify(removeVerdictTimes(verdict));
}

async function undisturbedVerdicts(): Promise<Map<string, string>> {
  const grader = await openGrader({ root: Deno.cwd() });
  const verdicts = new Map<string, string>();
  for (const source of PROGRAMS) {
    verdicts.set(source, canonical(await grader.grade(SLUG, source)));
  }
  await grader.close();
  return verdicts;
}

Deno.test("a site that is killed at any instant loses nothing that it has acknowledged", async () => {
  const scratch = await createTestStorage();
  const settings: Record<string, string> = scratch.url === undefined
    ? {}
    : { DATABASE_URL: scratch.url };
  const start = () => startSite(scratch.dataDir, settings);
  const expected = await undisturbedVerdicts();
  const acknowledged: Acknowledged = new Map();
  for (let kill = 1; kill <= KILLS; kill++) await runUntilKilled(kill, start, acknowledged);
  const site = await start();
  await waitUntil("all is graded", async () => {
    const { waiting } = await (await fetch(`${site.url}/healthz`)).json();
    return waiting === 0;
  });
  assert.equal(await site.stop(), 0);

  const db = await openDatabase(scratch.dataDir, scratch.url);
  const storedVerdicts = await db.selectFrom("verdicts").select(["submission_id", "json"])
    .execute();
  await db.destroy();
  await scratch.remove();
  // There may be more submissions, which were stored but not acknowledged.
  const verdicts = new Map(storedVerdicts.map((row) => [row.submission_id, row.json]));
  assert.equal(verdicts.size, storedVerdicts.length);
  for (const [id, source] of acknowledged) {
    const json = verdicts.get(id);
    assert.ok(json !== undefined, `${id} was acknowledged and has no verdict (seed ${SEED})`);
    assert.equal(canonical(JSON.parse(json)), expected.get(source), `seed ${SEED}`);
  }
});
