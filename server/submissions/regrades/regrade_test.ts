import assert from "node:assert/strict";
import { rejectRows } from "@/tests/support/storage/reject_rows.ts";
import {
  countStaleVerdicts,
  type GraderVersion,
  type RegradableLearners,
} from "./stale_verdicts.ts";
import { listAudit } from "@/server/audit/audit.ts";
import { type CohortSettings, createCohort, findCohort } from "@/server/classes/cohorts.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { removeMember } from "@/tests/support/storage/remove_member.ts";
import { openDatabase } from "@/server/db/open_database.ts";
import { createTestStorage } from "@/tests/support/storage/test_storage.ts";
import { enqueueSubmission, leaseSubmission, storeVerdict } from "../queue/queue.ts";
import { releaseLease, renewLease } from "../queue/leases.ts";
import { finishRegradeJob, leaseRegradeJob } from "./regrade_queue.ts";
import {
  cancelRegrade,
  countVerdictChanges,
  findRegrade,
  listLostPasses,
  listPastVerdicts,
  listRegradeResults,
  listRegrades,
  type RegradeApproval,
  resumeRegrade,
  type StoredRegrade,
} from "./regrades.ts";
import type { Database } from "@/server/db/schema.ts";
import { findSubmission } from "../submissions.ts";
import type { VerdictKind } from "@/lib/verdict_change.ts";
import { startRegradeApplier } from "./apply_regrades.ts";
import { applyNextVerdicts, approveRegrade, beginRegrade } from "./regrade.ts";

const NOW: GraderVersion = { slug: "x", graderHash: "grader 2", engineHash: "engine 1" };
/** An owner's scope: all learners. */
const EVERYBODY: RegradableLearners = { cohortId: null, instructorId: null };
const BY_OWNER = { actorId: "eve", instructorId: null } as const;
const NEVER_LOWER = { policy: "never lower", reason: "", ...BY_OWNER } as const;

async function withDatabase(body: (db: Database) => Promise<void>): Promise<void> {
  const scratch = await createTestStorage();
  const db = await openDatabase(scratch.dataDir, scratch.url);
  try {
    await body(db);
  } finally {
    await db.destroy();
    await scratch.remove();
  }
}

/** Returns a verdict in the format of the queue and of dry runs. */
function createVerdict(verdict: VerdictKind, score: number, graderHash: string) {
  const hashes = { submission: "", grader: graderHash, engine: NOW.engineHash };
  return {
    verdict,
    score,
    graderHash,
    engineHash: NOW.engineHash,
    json: JSON.stringify({ verdict, score, hashes, checks: [] }),
    createdAt: "2026-11-25T10:00:00.000Z",
  };
}

/** Submits and grades a program, by default with the previous grader. */
async function grade(
  db: Database,
  id: string,
  graded: { verdict: VerdictKind; score: number; learnerId?: string; graderHash?: string },
): Promise<void> {
  const { verdict, score, learnerId = "ada", graderHash = "grader 1" } = graded;
  const createdAt = "2026-11-25T09:00:00.000Z";
  await enqueueSubmission(db, {
    id,
    learnerId,
    learnerName: learnerId,
    slug: "x",
    source: id,
    createdAt,
  });
  await leaseSubmission(db, { workerId: "w", nowMs: 0, untilMs: 1 });
  assert.equal(await storeVerdict(db, id, "w", createVerdict(verdict, score, graderHash)), true);
}

const LEASE = { workerId: "w", nowMs: 0, untilMs: 100 };

/** Completes all jobs of dry runs, with verdicts from `judge`. Returns the graded programs. */
async function finishDryRuns(
  db: Database,
  judge: (source: string) => [verdict: VerdictKind, score: number],
): Promise<string[]> {
  const triedPrograms: string[] = [];
  for (;;) {
    const claimed = await leaseRegradeJob(db, LEASE);
    if (claimed === undefined) return triedPrograms;
    triedPrograms.push(claimed.source);
    const [verdict, score] = judge(claimed.source);
    assert.ok(
      await finishRegradeJob(db, claimed.id, "w", createVerdict(verdict, score, NOW.graderHash)),
    );
  }
}

function begin(
  db: Database,
  scope: StoredRegrade["scope"] = "all",
  learners: RegradableLearners = EVERYBODY,
): Promise<string> {
  return beginRegrade(db, { grader: NOW, scope, learners, actorId: "eve" });
}

/** Approves and applies a regrade. */
async function applyRegrade(db: Database, id: string, choice: RegradeApproval): Promise<void> {
  await approveRegrade(db, id, choice);
  while (await applyNextVerdicts(db, "a process"));
}

async function countStale(
  db: Database,
  now: GraderVersion = NOW,
  learners: RegradableLearners = EVERYBODY,
) {
  return (await countStaleVerdicts(db, [now], learners)).get(now.slug)!;
}

Deno.test("countStaleVerdicts() counts verdicts of other graders or engines", () =>
  withDatabase(async (db) => {
    await grade(db, "s1", { verdict: "passed", score: 100 });
    await grade(db, "s2", { verdict: "failed", score: 50, graderHash: NOW.graderHash });

    assert.deepEqual(await countStale(db), {
      all: 2,
      submissions: 1,
      learners: 1,
      byOtherGrader: 1,
      byOtherEngine: 0,
      kept: 0,
    });
    const engineChanged = { ...NOW, engineHash: "engine 2" };
    assert.equal((await countStale(db, engineChanged)).submissions, 2);
  }));

Deno.test("a dry run stores the new verdicts without changing the old ones", () =>
  withDatabase(async (db) => {
    await grade(db, "s1", { verdict: "failed", score: 50 });
    const id = await begin(db);

    await finishDryRuns(db, () => ["passed", 100]);

    assert.match((await findSubmission(db, "s1"))!.json!, /"failed"/);
    assert.deepEqual([...await countVerdictChanges(db, id)], [["gains pass", 1]]);
    const page = { change: "gains pass", after: "", limit: 10 } as const;
    const [result] = await listRegradeResults(db, id, page);
    assert.deepEqual([result.oldVerdict, result.oldScore], ["failed", 50]);
    assert.deepEqual([result.verdict, result.score], ["passed", 100]);
    assert.equal(result.learnerName, "ada");
  }));

Deno.test("beginRegrade() takes all submissions, each learner's latest, or each one's best", async () => {
  const cases = [
    ["all", ["s1", "s2", "s3", "t1"]],
    ["latest", ["s3", "t1"]],
    ["best", [
      "s2",
      "t1",
    ]],
  ];
  for (const [scope, expected] of cases as [StoredRegrade["scope"], string[]][]) {
    await withDatabase(async (db) => {
      await grade(db, "s1", { verdict: "failed", score: 60 });
      await grade(db, "s2", { verdict: "failed", score: 60 });
      await grade(db, "s3", { verdict: "failed", score: 10 });
      await grade(db, "t1", { verdict: "failed", score: 0, learnerId: "bob" });

      await begin(db, scope);

      assert.deepEqual(await finishDryRuns(db, () => ["failed", 0]), expected, scope);
    });
  }
});

Deno.test("a regrade of each learner's best also takes their submissions with a grader error", () =>
  withDatabase(async (db) => {
    await grade(db, "s1", { verdict: "our fault", score: 0 });
    await grade(db, "s2", { verdict: "failed", score: 60 });

    await begin(db, "best");

    assert.deepEqual(await finishDryRuns(db, () => ["failed", 0]), ["s1", "s2"]);
  }));

Deno.test("beginRegrade() skips learners whose latest submission is already being graded", () =>
  withDatabase(async (db) => {
    await grade(db, "s1", { verdict: "failed", score: 60 });
    await grade(db, "s2", { verdict: "failed", score: 60, graderHash: NOW.graderHash });

    await assert.rejects(begin(db, "latest"), { code: "nothing-to-regrade" });
  }));

Deno.test("beginRegrade() rejects a second dry run of an exercise before the first one has ended", () =>
  withDatabase(async (db) => {
    await grade(db, "s1", { verdict: "failed", score: 60 });
    await begin(db);

    await assert.rejects(begin(db), { code: "nothing-to-regrade" });
  }));

Deno.test("a dry run continues after a grader dies, and stops when it is cancelled", () =>
  withDatabase(async (db) => {
    await grade(db, "s1", { verdict: "failed", score: 60 });
    await grade(db, "s2", { verdict: "failed", score: 60 });
    const id = await begin(db);
    const lostJob = (await leaseRegradeJob(db, { workerId: "dead", nowMs: 0, untilMs: 100 }))!;
    assert.equal(lostJob.source, "s1");

    const takenJob = (await leaseRegradeJob(db, { workerId: "w", nowMs: 101, untilMs: 200 }))!;
    assert.equal(takenJob.id, lostJob.id);
    assert.equal(
      await renewLease(db, "regrade_jobs", lostJob.id, { workerId: "dead", untilMs: 900 }),
      false,
    );
    const lateVerdict = createVerdict("passed", 100, NOW.graderHash);
    assert.equal(await finishRegradeJob(db, lostJob.id, "dead", lateVerdict), false);
    await releaseLease(db, "regrade_jobs", takenJob.id, "w");

    assert.equal(await cancelRegrade(db, id, "eve"), true);
    assert.equal(await leaseRegradeJob(db, LEASE), undefined);
    assert.equal(await resumeRegrade(db, id, "eve"), true);
    assert.deepEqual(await finishDryRuns(db, () => ["passed", 100]), ["s1", "s2"]);
  }));

Deno.test("a regrade with the policy `never lower` only raises scores, and keeps old verdicts", () =>
  withDatabase(async (db) => {
    await grade(db, "s1", { verdict: "failed", score: 50 });
    await grade(db, "s2", { verdict: "passed", score: 100, learnerId: "bob" });
    const id = await begin(db);
    await finishDryRuns(db, (source) => source === "s1" ? ["passed", 100] : ["failed", 80]);

    await applyRegrade(db, id, NEVER_LOWER);

    assert.match((await findSubmission(db, "s1"))!.json!, /"passed"/);
    assert.match((await findSubmission(db, "s2"))!.json!, /"passed"/);
    const [past] = await listPastVerdicts(db, "s1");
    assert.deepEqual([past.verdict, past.score], ["failed", 50]);
    assert.deepEqual(await listPastVerdicts(db, "s2"), []);
    assert.equal((await findRegrade(db, id))?.state, "applied");
    // A new regrade does not count verdicts that the last one kept on purpose.
    const { submissions, all, kept } = await countStale(db);
    assert.deepEqual({ submissions, all, kept }, { submissions: 0, all: 2, kept: 1 });
  }));

Deno.test("a regrade removes a pass only with a reason, which the learner can read", () =>
  withDatabase(async (db) => {
    await grade(db, "s1", { verdict: "passed", score: 100 });
    await createCohort(db, COHORT, { actorId: "eve", slugs: ["x"] });
    const [cohort] = await db.selectFrom("cohorts").select("id").execute();
    await db.insertInto("memberships")
      .values({ cohort_id: cohort.id, learner_id: "ada", joined_at: "" }).execute();
    const id = await begin(db);
    await finishDryRuns(db, () => ["failed", 80]);
    const choice = { policy: "take passes", reason: "A hole was closed.", ...BY_OWNER } as const;

    await assert.rejects(applyRegrade(db, id, { ...choice, reason: " " }), {
      code: "reason-missing",
    });
    await applyRegrade(db, id, choice);

    assert.match((await findSubmission(db, "s1"))!.json!, /"failed"/);
    assert.equal((await listPastVerdicts(db, "s1"))[0].reason, "A hole was closed.");
    const [lost] = await listLostPasses(db, "ada", "x");
    assert.deepEqual([lost.submissionId, lost.reason], ["s1", "A hole was closed."]);
    assert.deepEqual(await listLostPasses(db, "bob", "x"), []);
    const [standing] = await db.selectFrom("standings").selectAll().execute();
    assert.deepEqual([standing.state, standing.score], ["failed", 80]);
    const [line] = await listAudit(db, { action: "verdict.change", limit: 10 });
    assert.equal(line.subject, "s1");
    assert.equal(line.detail.from, "passed, 100 points");
    assert.equal(line.detail.to, "failed, 80 points");
  }));

const COHORT: CohortSettings = {
  name: "C",
  timeZone: "UTC",
  lateRule: "mark",
  latePercent: 0,
  hiddenNames: "all",
  solutionsOpen: "never",
};

Deno.test("approveRegrade() rejects a regrade that has not ended or was already applied", () =>
  withDatabase(async (db) => {
    await grade(db, "s1", { verdict: "failed", score: 50 });
    const id = await begin(db);

    await assert.rejects(applyRegrade(db, id, NEVER_LOWER), { code: "not-tried" });
    await finishDryRuns(db, () => ["passed", 100]);
    await applyRegrade(db, id, NEVER_LOWER);
    await assert.rejects(applyRegrade(db, id, NEVER_LOWER), { code: "not-tried" });
  }));

const TAKE_PASSES = { policy: "take passes", reason: "A hole.", ...BY_OWNER } as const;

/** Creates a dry run in which a number of learners lose their pass. */
async function createDryRun(db: Database, count: number): Promise<string> {
  for (let index = 10; index < 10 + count; index++) {
    await grade(db, `s${index}`, { verdict: "passed", score: 100, learnerId: `l${index}` });
  }
  const id = await begin(db);
  await finishDryRuns(db, () => ["failed", 80]);
  return id;
}

async function countHistory(db: Database): Promise<number> {
  const { count } = await db.selectFrom("verdict_history")
    .select((each) => each.fn.countAll().as("count")).executeTakeFirstOrThrow();
  return Number(count);
}

Deno.test("other processes take over if one stops applying a regrade, and replace each verdict once", () =>
  withDatabase(async (db) => {
    const id = await createDryRun(db, 30);
    await approveRegrade(db, id, TAKE_PASSES);
    assert.deepEqual((await findRegrade(db, id))?.decided, 0, "nothing is done by the request");
    assert.equal(await applyNextVerdicts(db, "killed"), true);
    const partlyApplied = (await findRegrade(db, id))!;
    assert.ok(
      partlyApplied.applied > 0 && partlyApplied.applied < 30,
      `${partlyApplied.applied} at once`,
    );
    assert.equal(await countHistory(db), partlyApplied.applied, "each with its history");

    assert.equal(await applyNextVerdicts(db, "other"), false, "one at a time");
    await db.updateTable("regrades").set({ lease_until_ms: 0 }).execute();
    const applyAll = async (owner: string) => {
      while ((await findRegrade(db, id))!.state === "applying") await applyNextVerdicts(db, owner);
    };
    await Promise.all([applyAll("other"), applyAll("third")]);

    const { state, applied, policy } = (await findRegrade(db, id))!;
    assert.deepEqual([state, applied, policy], ["applied", 30, "take passes"]);
    assert.equal(await countHistory(db), 30);
    assert.equal((await listAudit(db, { action: "verdict.change", limit: 99 })).length, 30);
    assert.equal((await listAudit(db, { action: "regrade.apply", limit: 99 })).length, 1);
  }));

Deno.test("startRegradeApplier() applies approved regrades, lets other writers in between, and can be stopped", () =>
  withDatabase(async (db) => {
    const id = await createDryRun(db, 30);
    await approveRegrade(db, id, TAKE_PASSES);
    const events: string[] = [];
    const { promise: isDone, resolve } = Promise.withResolvers<void>();
    const applying = startRegradeApplier({
      db,
      log: ({ error }) => events.push(String(error)),
      onProgress: async () => {
        events.push("progress");
        if (events.length === 1) setTimeout(() => events.push("a request"));
        if ((await findRegrade(db, id))!.state === "applied") resolve();
      },
    });
    try {
      await isDone;
    } finally {
      await applying.stop();
    }

    assert.deepEqual(events.slice(0, 3), ["progress", "a request", "progress"]);
    assert.equal((await findRegrade(db, id))?.applied, 30);
    const { lease_owner } = await db.selectFrom("regrades").select("lease_owner")
      .executeTakeFirstOrThrow();
    assert.equal(lease_owner, null);
  }));

Deno.test("a request that cannot be stored has no partial effect, and works later", () =>
  withDatabase(async (db) => {
    const id = await createDryRun(db, 2);
    await approveRegrade(db, id, TAKE_PASSES);
    await db.schema.alterTable("verdict_history").renameTo("gone").execute();
    await assert.rejects(applyNextVerdicts(db, "a process"), /verdict_history/);
    await db.schema.alterTable("gone").renameTo("verdict_history").execute();
    const { state, decided } = (await findRegrade(db, id))!;
    assert.deepEqual([state, decided], ["applying", 0]);

    while (await applyNextVerdicts(db, "another"));

    assert.deepEqual((await findRegrade(db, id))?.applied, 2);
  }));

Deno.test("applying a regrade raises scores first, so that learners with a pass always have one", () =>
  withDatabase(async (db) => {
    const last = 39;
    for (let index = 10; index <= last; index++) {
      await grade(db, `s${index}`, { verdict: index === last ? "failed" : "passed", score: 90 });
    }
    const id = await begin(db);
    await finishDryRuns(db, (source) => source === `s${last}` ? ["passed", 100] : ["failed", 80]);
    await approveRegrade(db, id, TAKE_PASSES);

    await applyNextVerdicts(db, "a process");

    assert.match((await findSubmission(db, `s${last}`))!.json!, /"passed"/);
    assert.equal((await findRegrade(db, id))?.applied, 1, "and what falls comes later");
  }));

/**
 * Creates cohorts of Eve and Max with the same exercise. Ada is in Eve's cohort, Bob in Max's, and
 * Cyd in both.
 */
async function createTwoCohorts(
  db: Database,
): Promise<{ eves: string; maxs: string; learners: RegradableLearners }> {
  const createCohortOf = async (actorId: string, names: readonly string[]) => {
    await insertLearnerIfMissing(db, { id: actorId, name: actorId, createdAt: "" });
    const id = await createCohort(db, COHORT, { actorId, slugs: ["x"] });
    for (const name of names) {
      await joinCohort(db, (await findCohort(db, id))!.join_code, name);
    }
    return id;
  };
  for (const [index, name] of ["ada", "bob", "cyd"].entries()) {
    await grade(db, `s${index}`, { verdict: "passed", score: 100, learnerId: name });
  }
  const eves = await createCohortOf("eve", ["ada", "cyd"]);
  const maxs = await createCohortOf("max", ["bob", "cyd"]);
  return { eves, maxs, learners: { cohortId: eves, instructorId: "eve" } };
}

Deno.test("a cohort's instructor can regrade only members who are in no other instructor's cohort", () =>
  withDatabase(async (db) => {
    const { eves, learners } = await createTwoCohorts(db);

    assert.deepEqual((await countStale(db, NOW, learners)).submissions, 1);
    const asOwner = { cohortId: eves, instructorId: null };
    assert.deepEqual((await countStale(db, NOW, asOwner)).learners, 2);
    const id = await begin(db, "all", learners);

    assert.deepEqual(await finishDryRuns(db, () => ["failed", 0]), ["s0"]);
    assert.equal((await findRegrade(db, id))?.cohort_name, COHORT.name);
    const [line] = await listAudit(db, { action: "regrade.try", limit: 1 });
    assert.equal(line.detail.cohort, eves);
  }));

Deno.test("an instructor of both cohorts can regrade learners who are in both", () =>
  withDatabase(async (db) => {
    const { maxs, learners } = await createTwoCohorts(db);
    await db.insertInto("cohort_instructors")
      .values({ cohort_id: maxs, learner_id: "eve", added_at: "" }).execute();

    assert.deepEqual((await countStale(db, NOW, learners)).learners, 2);
    await begin(db, "all", learners);

    assert.deepEqual(await finishDryRuns(db, () => ["failed", 0]), ["s0", "s2"]);
  }));

Deno.test("a dry run for a cohort skips learners who have left it or joined another one meanwhile", () =>
  withDatabase(async (db) => {
    const { eves, maxs, learners } = await createTwoCohorts(db);
    await grade(db, "s8", { verdict: "passed", score: 100, learnerId: "dan" });
    await grade(db, "s9", { verdict: "passed", score: 100, learnerId: "fay" });
    const join = async (cohort: string, name: string) =>
      await joinCohort(db, (await findCohort(db, cohort))!.join_code, name);
    for (const name of ["dan", "fay"]) await join(eves, name);
    const id = await begin(db, "all", learners);
    assert.deepEqual(await finishDryRuns(db, () => ["failed", 0]), ["s0", "s8", "s9"]);
    await removeMember(db, { cohortId: eves, learnerId: "dan" }, "eve");
    await join(maxs, "fay");

    const choice = { policy: "take passes", reason: "A hole.", actorId: "eve" } as const;
    await applyRegrade(db, id, { ...choice, instructorId: "eve" });

    const verdicts = await db.selectFrom("verdicts").orderBy("submission_id")
      .select(["submission_id", "verdict"]).execute();
    const failed = verdicts.filter(({ verdict }) => verdict === "failed");
    assert.deepEqual(failed.map(({ submission_id }) => submission_id), ["s0"]);
    const page = { change: "loses pass", after: "", limit: 9 } as const;
    const decisions = (await listRegradeResults(db, id, page)).map(({ decision }) => decision);
    assert.deepEqual(decisions, ["applied", "left", "left"]);
    const { state, all, decided } = (await findRegrade(db, id))!;
    assert.deepEqual([state, all, decided], ["applied", 3, 3]);
    // The remaining verdicts are still outdated: an owner may regrade them.
    await begin(db);
    assert.deepEqual(await finishDryRuns(db, () => ["failed", 0]), ["s1", "s2", "s8", "s9"]);
  }));

Deno.test("two dry runs that start at once never share a submission", () =>
  withDatabase(async (db) => {
    const { learners } = await createTwoCohorts(db);

    const attempts = await Promise.allSettled([begin(db, "all", learners), begin(db), begin(db)]);

    const jobs = await db.selectFrom("regrade_jobs").orderBy("submission_id")
      .select("submission_id").execute();
    assert.deepEqual(jobs.map(({ submission_id }) => submission_id), ["s0", "s1", "s2"]);
    assert.ok(attempts.some(({ status }) => status === "rejected"));
  }));

Deno.test("a dry run that fails while it collects its submissions is not listed", () =>
  withDatabase(async (db) => {
    await grade(db, "s1", { verdict: "failed", score: 60 });
    const accept = await rejectRows(db, "regrade_jobs", "submission_id = 's1'");

    await assert.rejects(begin(db));
    await accept();

    assert.deepEqual(await listRegrades(db, { limit: 5 }), []);
    const id = await begin(db);
    assert.deepEqual((await listRegrades(db, { limit: 5 })).map((each) => each.id), [id]);
  }));

Deno.test("a cancelled dry run cannot resume while another one has its submissions", () =>
  withDatabase(async (db) => {
    const { learners } = await createTwoCohorts(db);
    const first = await begin(db, "all", learners);
    await cancelRegrade(db, first, "eve");
    const secondRegrade = await begin(db);

    assert.equal(await resumeRegrade(db, first, "eve"), false);
    await cancelRegrade(db, secondRegrade, "eve");
    assert.equal(await resumeRegrade(db, first, "eve"), true);
    assert.equal(await resumeRegrade(db, secondRegrade, "eve"), false);
  }));

Deno.test("the number of verdicts for each grader is up to date after a regrade", () =>
  withDatabase(async (db) => {
    await createTwoCohorts(db);
    const id = await begin(db);
    await finishDryRuns(db, (source) => source === "s0" ? ["failed", 0] : ["passed", 100]);
    await applyRegrade(db, id, NEVER_LOWER);

    const counts = await db.selectFrom("gradings").orderBy("learner_id")
      .select(["learner_id", "grader_hash", "verdicts"]).execute();
    assert.deepEqual(counts.map((tally) => Object.values(tally).join(" ")), [
      "ada grader 1 1",
      "bob grader 2 1",
      "cyd grader 2 1",
    ]);
  }));

Deno.test("a verdict is outdated, and stays kept, by the version for its own language", () =>
  withDatabase(async (db) => {
    const withPython = (graderHash: string): GraderVersion => ({
      ...NOW,
      otherLanguages: [{ graderHash, engineHash: NOW.engineHash }],
    });
    const beginWith = (grader: GraderVersion) =>
      beginRegrade(db, { grader, scope: "all", learners: EVERYBODY, actorId: "eve" });
    await grade(db, "s1", { verdict: "passed", score: 100, graderHash: "python 1" });
    await db.updateTable("submissions").set({ language: "python" }).execute();
    await grade(db, "s2", { verdict: "passed", score: 100, graderHash: NOW.graderHash });
    assert.equal((await countStale(db, withPython("python 1"))).submissions, 0);
    await assert.rejects(beginWith(withPython("python 1")), { code: "nothing-to-regrade" });

    const id = await beginWith(withPython("python 2"));
    const job = (await leaseRegradeJob(db, LEASE))!;
    assert.deepEqual([job.source, job.language], ["s1", "python"]);
    await finishRegradeJob(db, job.id, "w", createVerdict("failed", 0, "python 2"));
    await applyRegrade(db, id, NEVER_LOWER);

    const afterRegrade = await countStale(db, withPython("python 2"));
    assert.deepEqual([afterRegrade.submissions, afterRegrade.kept], [0, 1]);
    await assert.rejects(beginWith(withPython("python 2")), { code: "nothing-to-regrade" });
    const afterChange = await countStale(db, withPython("python 3"));
    assert.deepEqual([afterChange.submissions, afterChange.kept], [1, 0]);
    assert.equal((await findRegrade(db, await beginWith(withPython("python 3"))))!.all, 1);
  }));
