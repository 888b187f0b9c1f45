import assert from "node:assert/strict";
import { storeInstructor } from "@/server/classes/cohort_instructors.ts";
import { archiveCohort } from "@/server/classes/cohorts.ts";
import type { Database } from "@/server/db/schema.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { listUnreadNotifications } from "@/server/notifications/notifications.ts";
import type { RegradePolicy } from "@/lib/verdict_change.ts";
import { joinClass } from "@/tests/support/storage/join_class.ts";
import { storeGraded } from "@/tests/support/storage/store_graded.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { applyNextVerdicts, approveRegrade, beginRegrade } from "./regrade.ts";
import { finishRegradeJob, leaseRegradeJob } from "./regrade_queue.ts";
import { cancelRegrade, findRegrade, listPastVerdicts } from "./regrades.ts";
import { previewUndo, undoRegrade, whyNotUndoable } from "./undo_regrade.ts";

const EXERCISE = { slug: "x", solutionsOpen: "never", dueAt: null } as const;
const BY_OWNER = { reason: "A mistake", actorId: "eve", instructorId: null };

function begin(db: Database, graderHash: string, cohortId: string | null = null): Promise<string> {
  const grader = { slug: "x", graderHash, engineHash: "e" };
  const learners = { cohortId, instructorId: null };
  return beginRegrade(db, { grader, learners, scope: "all", actorId: "eve" });
}

/** Applies a regrade that gives the submissions these scores, oldest first. */
async function regrade(
  db: Database,
  scores: number[],
  { policy = "take passes", cohortId }: { policy?: RegradePolicy; cohortId?: string } = {},
) {
  const [graderHash, engineHash] = [`gives ${scores}`, "e"];
  const id = await begin(db, graderHash, cohortId);
  for (const score of scores) {
    const job = await leaseRegradeJob(db, { workerId: "w", nowMs: 0, untilMs: 1 });
    const verdict = score === 100 ? "passed" : "failed";
    const hashes = { grader: graderHash, engine: engineHash };
    const json = JSON.stringify({ verdict, score, hashes, checks: [{ name: "new", verdict }] });
    await finishRegradeJob(db, job!.id, "w", {
      verdict,
      score,
      json,
      createdAt: "",
      graderHash,
      engineHash,
    });
  }
  await approveRegrade(db, id, { ...BY_OWNER, reason: "A hole", policy });
  while (await applyNextVerdicts(db, "w"));
  return id;
}

async function undo(db: Database, id: string): Promise<void> {
  await undoRegrade(db, id, BY_OWNER);
  while (await applyNextVerdicts(db, "w"));
}

async function readScore(db: Database): Promise<number> {
  return (await db.selectFrom("standings").select("score").executeTakeFirstOrThrow()).score;
}

function withPass(body: (db: Database, ids: { cohortId: string; id: string }) => Promise<void>) {
  return withDatabase(async (db) => {
    const cohortId = await joinClass(db, "ada", EXERCISE);
    const id = await storeGraded(db, { learnerId: "ada", slug: "x", verdict: "passed" });
    await body(db, { cohortId, id });
  });
}

/** Reads the verdicts and everything derived from them. */
async function readResults(db: Database): Promise<string[]> {
  const tables = [
    "verdicts",
    "submissions",
    "standings",
    "failures",
    "mistakes",
    "deep_checks",
    "gradings",
  ] as const;
  const rows = await Promise.all(tables.map((table) => db.selectFrom(table).selectAll().execute()));
  return rows.flat().map((row) => JSON.stringify({ ...row, updated_at: "" })).sort();
}

Deno.test("an undo restores the verdicts and all that follows from them, and tells the learner", () =>
  withPass(async (db, { id }) => {
    await storeGraded(db, { learnerId: "ben", slug: "x", failed: ["order"] });
    const before = await readResults(db);
    const regradeId = await regrade(db, [40, 100]);
    assert.deepEqual(await previewUndo(db, regradeId), { raised: 1, lowered: 1, overtaken: 0 });

    await undo(db, regradeId);

    assert.deepEqual(await readResults(db), before);
    assert.equal((await findRegrade(db, regradeId))!.state, "undone");
    const past = (await listPastVerdicts(db, id)).map(({ score, reason }) => `${score} ${reason}`);
    assert.deepEqual(past, ["40 A mistake", "100 A hole"]);
    const texts = (await listUnreadNotifications(db, "ada")).map(({ text }) => text);
    assert.deepEqual(texts, ["A regrade was undone: passed, 100 points"]);
    const entries = await db.selectFrom("audit").where("detail", "like", "%A mistake%")
      .orderBy("id").select("action").execute();
    assert.deepEqual(entries.map(({ action }) => action), [
      "regrade.undo",
      "verdict.change",
      "verdict.change",
    ]);
    await assert.rejects(undo(db, regradeId), /already undone/);
  }));

for (const order of ["012", "021", "102", "120", "201", "210"]) {
  Deno.test(`the last regrade that is not undone decides, if they are undone in the order ${order}`, () =>
    withPass(async (db) => {
      const applied = new Map<string, number>();
      for (const score of [70, 40, 90]) applied.set(await regrade(db, [score]), score);
      const ids = [...applied.keys()];

      for (const digit of order) {
        await undo(db, ids[Number(digit)]);
        applied.delete(ids[Number(digit)]);
        assert.equal(await readScore(db), [...applied.values()].at(-1) ?? 100);
      }
    }));
}

Deno.test("after an undo, a regrade can decide again about the verdicts that it kept", () =>
  withPass(async (db) => {
    await undo(db, await regrade(db, [20], { policy: "never lower" }));
    await regrade(db, [20]);
    const generous = await regrade(db, [90]);
    await regrade(db, [60], { policy: "never lower" });

    await undo(db, generous);
    await regrade(db, [60], { policy: "never lower" });

    assert.equal(await readScore(db), 60);
  }));

Deno.test("an undo waits for an open dry run, and a dry run for an undo", () =>
  withPass(async (db) => {
    const id = await regrade(db, [40]);
    const dryRun = await begin(db, "next");
    await assert.rejects(undo(db, id), /Apply or discard it first/);
    await cancelRegrade(db, dryRun, "eve");

    await undoRegrade(db, id, BY_OWNER);

    await assert.rejects(begin(db, "next"), /nothing to regrade/);
  }));

Deno.test("only an owner undoes a regrade whose learner has since joined another instructor", () =>
  withPass(async (db, { cohortId }) => {
    await insertLearnerIfMissing(db, { id: "eve", name: "", createdAt: "" });
    await storeInstructor(db, cohortId, "eve");
    const id = await regrade(db, [40]);
    await joinClass(db, "ada", EXERCISE);

    assert.equal(await whyNotUndoable(db, id, null), undefined);
    await assert.rejects(undoRegrade(db, id, { ...BY_OWNER, instructorId: "eve" }), /Ask an owner/);
  }));

Deno.test("an archived class follows the undo of its own regrades, and of no others", () =>
  withPass(async (db, { cohortId }) => {
    const earlier = await regrade(db, [90]);
    const own = await regrade(db, [70], { cohortId });
    await archiveCohort(db, cohortId, { isArchived: true, actorId: "eve" });
    await regrade(db, [20]);

    await undo(db, await regrade(db, [40], { cohortId }));
    assert.equal(await readScore(db), 70);
    await undo(db, own);
    assert.equal(await readScore(db), 90);
    await undo(db, earlier);
    assert.equal(await readScore(db), 90);
  }));
