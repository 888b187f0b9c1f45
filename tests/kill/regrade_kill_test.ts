import assert from "node:assert/strict";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import type { Database } from "@/server/db/schema.ts";
import { storeOldVerdicts } from "@/tests/server/store_old_verdicts.ts";
import { startSite, type TestSite } from "@/tests/server/start_site.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { withDatabase } from "../support/storage/test_storage.ts";

/** An exercise with a quick suite. */
const SLUG = "byzantine-generals";
const PROGRAMS = 6;
const starter = await Deno.readTextFile(`exercises/${SLUG}/starter.ts`);

/** Resolves when a dry run has graded a number of programs. */
async function waitForDryRun(db: Database, count: number): Promise<void> {
  await waitUntil(`${count} programs are graded`, async () => {
    const doneJobs = await db.selectFrom("regrade_jobs").where("state", "=", "done")
      .select("id").execute();
    return doneJobs.length >= count;
  });
}

/** Sends a form as an owner, and returns the URL of the redirect. */
async function send(
  site: TestSite,
  [path, fields]: readonly [path: string, fields: Record<string, string>],
): Promise<string> {
  const post = (path: string, fields: Record<string, string>, cookie = "") =>
    fetch(site.url + path, {
      method: "POST",
      redirect: "manual",
      body: new URLSearchParams(fields),
      headers: { cookie, origin: site.url },
    });
  const signedIn = await post("/teach/open", { token: await createInstructorToken(site.dataDir) });
  const cookie = signedIn.headers.getSetCookie().map((text) => text.split(";")[0]).join("; ");
  await signedIn.body?.cancel();
  const response = await post(path, fields, cookie);
  await response.body?.cancel();
  assert.equal(response.status, 303);
  return response.headers.get("location")!;
}

const NEW_REGRADE = ["/teach/regrade", { slug: SLUG, scope: "all" }] as const;

Deno.test("a dry run continues after a process was killed, and grades each program once", () =>
  withDatabase(async (db, { dataDir, url }) => {
    const submissions = Array.from({ length: PROGRAMS }, (_, index) => ({
      ...{ id: `s${index}`, learnerId: `l${index}`, verdict: "passed" } as const,
      source: `${starter}\n// ${index}\n`,
    }));
    await storeOldVerdicts({ dataDir, url }, SLUG, submissions);
    const settings: Record<string, string> = url === undefined ? {} : { DATABASE_URL: url };
    const first = await startSite(dataDir, settings);
    await send(first, NEW_REGRADE);
    await waitForDryRun(db, 1);
    await first.kill();

    const second = await startSite(dataDir, settings);
    await waitForDryRun(db, PROGRAMS);
    await second.stop();

    const jobs = await db.selectFrom("regrade_jobs").selectAll().execute();
    const verdicts = await db.selectFrom("verdicts").select("verdict").distinct().execute();
    assert.equal(jobs.length, PROGRAMS);
    assert.ok(jobs.every(({ verdict, change }) => verdict === "failed" && change === "loses pass"));
    assert.deepEqual(verdicts.map(({ verdict }) => verdict), ["passed"]);
  }));

/** Returns the number of old and of replaced verdicts. */
async function countVerdicts(db: Database): Promise<[before: number, replaced: number]> {
  const before = await db.selectFrom("verdicts").where("grader_hash", "=", "before")
    .select("submission_id").execute();
  const replaced = await db.selectFrom("verdict_history").select("submission_id").execute();
  return [before.length, replaced.length];
}

const PASSES = 60;

/** Pretends that the dry run is done, and that every submission would lose its pass. */
async function storeFailures(db: Database): Promise<void> {
  const json = JSON.stringify({ checks: [], hashes: { grader: "new", engine: "new" } });
  await db.updateTable("regrade_jobs")
    .set({ state: "done", verdict: "failed", score: 20, json, graded_at: "2026-11-25" })
    .set({ change: "loses pass" })
    .execute();
}

/** Makes the last result unreadable, so that applying the regrade cannot end before the kill. */
async function damageResult(db: Database): Promise<void> {
  const last = db.selectFrom("regrade_jobs").select((each) => each.fn.max("id").as("id"));
  await db.updateTable("regrade_jobs").set({ json: "{" }).where("id", "=", last).execute();
}

Deno.test("applying a regrade continues after a process was killed, and replaces each verdict once", () =>
  withDatabase(async (db, { dataDir, url }) => {
    const submissions = Array.from({ length: PASSES }, (_, index) => ({
      ...{ id: `s${index}`, learnerId: `l${index % 20}`, verdict: "passed" } as const,
      source: `// ${index}\n`,
    }));
    await storeOldVerdicts({ dataDir, url }, SLUG, submissions);
    const settings = { GRADERS: "0", ...url !== undefined && { DATABASE_URL: url } };
    const first = await startSite(dataDir, settings);
    const path = await send(first, NEW_REGRADE);
    await storeFailures(db);
    await damageResult(db);
    await send(first, [path, { action: "apply", policy: "take passes", reason: "A hole." }]);
    await waitUntil("a verdict is replaced", async () => (await countVerdicts(db))[1] > 0);
    await first.kill();

    const [before, replaced] = await countVerdicts(db);
    assert.ok(before > 0, "it was killed in the middle");
    assert.equal(before + replaced, PASSES, "each verdict is the old one, or has its history");
    await storeFailures(db);
    const second = await startSite(dataDir, settings);
    await waitUntil("the regrade is applied", async () => {
      const { state } = await db.selectFrom("regrades").select("state").executeTakeFirstOrThrow();
      return state === "applied";
    });
    assert.equal(await second.stop(), 0);

    assert.deepEqual(await countVerdicts(db), [0, PASSES]);
    const lines = await db.selectFrom("audit").select("action").execute();
    const count = (action: string) => lines.filter((line) => line.action === action).length;
    assert.deepEqual([count("regrade.apply"), count("verdict.change")], [1, PASSES]);
  }));
