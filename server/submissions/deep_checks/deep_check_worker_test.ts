import assert from "node:assert/strict";
import { deleteLearner } from "@/server/accounts/learner_record.ts";
import { mergeLearners } from "@/server/accounts/merge_learners.ts";
import { up } from "@/server/db/migrations/0042_deep_checks.ts";
import type { Database } from "@/server/db/schema.ts";
import { listUnreadNotifications } from "@/server/notifications/notifications.ts";
import { createDeepChecker, RUNS_PER_SLICE } from "@/tests/support/storage/create_deep_checker.ts";
import { explainLastStatement } from "@/tests/support/storage/explain_query.ts";
import { storeGraded } from "@/tests/support/storage/store_graded.ts";
import { rejectRows } from "@/tests/support/storage/reject_rows.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { DEEP_SLICE_COUNT } from "../grader/deep_check.ts";
import { enqueueSubmission } from "../queue/queue.ts";
import { beginRegrade } from "../regrades/regrade.ts";
import { cancelRegrade } from "../regrades/regrades.ts";
import { leaseDeepCheck, requeueOutdatedFindings } from "./deep_check_queue.ts";
import { listExercisesWithFinding, readDeepCheck } from "./read_deep_check.ts";

const slug = "gcounter";
const SURVIVED = `survived ${DEEP_SLICE_COUNT * RUNS_PER_SLICE}`;
const FAILED = `failed ${2 * RUNS_PER_SLICE}`;

function pass(db: Database, learnerId: string, source: string): Promise<string> {
  return storeGraded(db, { learnerId, slug, source, verdict: "passed" });
}

function describe(db: Database, ...ids: string[]): Promise<(string | undefined)[]> {
  return Promise.all(ids.map(async (id) => {
    const check = await readDeepCheck(db, id, true);
    return check && `${check.state} ${check.runs}`;
  }));
}

function listSlices(source: string): string[] {
  return Array.from({ length: DEEP_SLICE_COUNT }, (_, slice) => `${source} ${slice}`);
}

Deno.test("the deep check takes each learner's latest pass, the newest first, and equal ones once", () =>
  withDatabase(async (db) => {
    const { calls, work } = createDeepChecker(db, { slug });
    const ids = [
      await pass(db, "ada", "replaced"),
      await pass(db, "ada", "right"),
      await storeGraded(db, { learnerId: "ada", slug }),
      await pass(db, "bob", "right"),
      await pass(db, "cyd", "wrong"),
      await pass(db, "dan", "wrong"),
    ];
    await work();

    assert.deepEqual(calls, ["wrong 0", "wrong 1", ...listSlices("right")]);
    const results = [undefined, SURVIVED, undefined, SURVIVED, FAILED, FAILED];
    assert.deepEqual(await describe(db, ...ids), results);
  }));

Deno.test("a finding leads on to earlier passes until one survives, with one notification", () =>
  withDatabase(async (db) => {
    const ids: string[] = [];
    for (const source of ["first", "right", "wrong a", "wrong b"]) {
      ids.push(await pass(db, "ada", source));
    }
    await createDeepChecker(db, { slug }).work();

    assert.deepEqual(await describe(db, ...ids), [undefined, SURVIVED, FAILED, FAILED]);
    const news = await listUnreadNotifications(db, "ada");
    assert.deepEqual(news.map((each) => [each.path, each.mail_after]), [
      [`/submissions/${ids[3]}`, null],
    ]);
    assert.deepEqual(await listExercisesWithFinding(db, "ada"), [slug]);
    await pass(db, "ada", "mended");
    assert.deepEqual(await listExercisesWithFinding(db, "ada"), []);
    assert.deepEqual(await describe(db, ids[3]), [FAILED]);
  }));

Deno.test("the deep check continues after a restart, and starts over with another grader", () =>
  withDatabase(async (db) => {
    const id = await pass(db, "ada", "right");
    await createDeepChecker(db, { slug }).work(1);
    const restarted = createDeepChecker(db, { slug });
    await restarted.work(1);
    assert.deepEqual(restarted.calls, ["right 1"]);
    assert.deepEqual(await describe(db, id), [`under way ${2 * RUNS_PER_SLICE}`]);
    assert.equal(await readDeepCheck(db, id, false), undefined);

    const upgraded = createDeepChecker(db, { slug, graderHash: "grader 3" });
    await upgraded.work();
    assert.deepEqual(upgraded.calls, listSlices("right"));
    assert.deepEqual(await describe(db, id), [SURVIVED]);
  }));

Deno.test("an upgrade repeats only findings, and withdraws those that do not recur", () =>
  withDatabase(async (db) => {
    await pass(db, "bob", "right");
    const id = await pass(db, "ada", "wrong");
    await createDeepChecker(db, { slug }).work();
    const news = await listUnreadNotifications(db, "ada");

    const upgraded = createDeepChecker(db, { slug, graderHash: "grader 3" });
    await upgraded.work();
    assert.deepEqual(upgraded.calls, ["wrong 0", "wrong 1"]);
    assert.deepEqual(await listUnreadNotifications(db, "ada"), news);

    await createDeepChecker(db, { slug, graderHash: "grader 4", isLenient: true }).work();
    assert.deepEqual(await describe(db, id), [SURVIVED]);
    assert.deepEqual(await listUnreadNotifications(db, "ada"), []);
  }));

Deno.test("a finding stays if an upgrade queues it and the earlier version gets the job", () =>
  withDatabase(async (db) => {
    const id = await pass(db, "ada", "wrong");
    const { work, version } = createDeepChecker(db, { slug });
    await work();

    await requeueOutdatedFindings(db, { ...version, graderHash: "grader 3" });
    await work();

    assert.deepEqual(await describe(db, id), [FAILED]);
  }));

Deno.test("a deep check that ended after crashes does not stand for equal programs", () =>
  withDatabase(async (db) => {
    const { calls, work } = createDeepChecker(db, { slug });
    await pass(db, "ada", "died");
    await pass(db, "bob", "died");

    await work();

    assert.equal(calls.length, 4);
  }));

Deno.test("running out and crashing are not findings, and do not hold up other programs", () =>
  withDatabase(async (db) => {
    const { calls, work } = createDeepChecker(db, { slug });
    const ids = [
      await pass(db, "ada", "abandoned"),
      await pass(db, "bob", "endless"),
      await pass(db, "cyd", "died"),
    ];
    await work();

    assert.deepEqual(calls.slice(0, 3), ["died 0", "died 0", "endless 0"]);
    const results = ["under way 0", "inconclusive 0", "inconclusive 0"];
    assert.deepEqual(await describe(db, ...ids), results);
  }));

Deno.test("the deep check starts nothing while a replay, a dry run or a submission waits", () =>
  withDatabase(async (db) => {
    const { calls, work, version: grader } = createDeepChecker(db, { slug });
    await pass(db, "ada", "right");
    const replaying = createDeepChecker(db, { slug, isReplaying: true });
    await replaying.work(1);
    const learners = { cohortId: null, instructorId: null };
    const id = await beginRegrade(db, { grader, scope: "all", learners, actorId: "ada" });
    await work(1);
    assert.deepEqual([...replaying.calls, ...calls], []);

    await cancelRegrade(db, id, "ada");
    const program = { learnerId: "bob", learnerName: "bob", source: "", createdAt: "2026" };
    // Nobody will ever grade this one, so it must not hold up the deep check.
    await enqueueSubmission(db, { id: "r", ...program, slug: "removed-exercise" });
    await work(1);
    await enqueueSubmission(db, { id: "s", ...program, slug });
    await work(1);
    assert.deepEqual(calls, ["right 0"]);
  }));

Deno.test("two processes never run the same slice, unless a lease has expired", () =>
  withDatabase(async (db) => {
    const id = await pass(db, "ada", "right");
    await leaseDeepCheck(db, { workerId: "killed", nowMs: 0, untilMs: 10 }, [slug]);
    const checkers = [createDeepChecker(db, { slug }), createDeepChecker(db, { slug })];
    await checkers[0].work(1, 10);
    assert.deepEqual(checkers[0].calls, []);

    await Promise.all(checkers.map(({ work }) => work(2, 11)));
    await checkers[1].work();
    assert.deepEqual(checkers.flatMap(({ calls }) => calls).toSorted(), listSlices("right"));
    assert.deepEqual(await describe(db, id), [SURVIVED]);
  }));

Deno.test("a deep check continues, however often its site is killed", () =>
  withDatabase(async (db) => {
    const id = await pass(db, "ada", "right");
    for (const nowMs of [0, 2, 4]) {
      await leaseDeepCheck(db, { workerId: "killed", nowMs, untilMs: nowMs + 1 }, [slug]);
    }

    await createDeepChecker(db, { slug }).work(DEEP_SLICE_COUNT, 6);

    assert.deepEqual(await describe(db, id), [SURVIVED]);
  }));

Deno.test("a deep check ends if the database keeps rejecting its finding", () =>
  withDatabase(async (db) => {
    const id = await pass(db, "ada", "wrong");
    await rejectRows(db, "deep_checks", "finding is not null");
    const { work } = createDeepChecker(db, { slug });

    for (const _crash of [1, 2]) await assert.rejects(work(), /reject/);
    await work();

    assert.deepEqual(await describe(db, id), [`survived ${RUNS_PER_SLICE}`]);
  }));

Deno.test("a finding follows its learner into an account, and is deleted with it", () =>
  withDatabase(async (db) => {
    const earlier = await pass(db, "account", "right");
    const id = await pass(db, "visitor", "wrong");
    await createDeepChecker(db, { slug }).work(2);

    await mergeLearners(db, "visitor", "account");
    assert.deepEqual(await describe(db, earlier, id), ["under way 0", FAILED]);
    assert.deepEqual(await listExercisesWithFinding(db, "account"), [slug]);
    await deleteLearner(db, "account");
    assert.deepEqual(await describe(db, earlier, id), [undefined, undefined]);
  }));

Deno.test("the migration queues the latest passes that a site already has", () =>
  withDatabase(async (db) => {
    const ids = [
      await pass(db, "ada", "replaced"),
      await pass(db, "ada", "right"),
      await storeGraded(db, { learnerId: "ada", slug }),
    ];
    await db.schema.dropTable("deep_checks").execute();

    await up(db as never);

    assert.deepEqual(await describe(db, ...ids), [undefined, "under way 0", undefined]);
  }));

Deno.test("leaseDeepCheck() reads only the programs that wait", () =>
  withDatabase(async (db) => {
    const lease = { workerId: "w", nowMs: 0, untilMs: 1 };

    const plan = await explainLastStatement(db, (db) => leaseDeepCheck(db, lease, [slug, "x"]));

    assert.match(plan, /deep_checks_waiting/);
  }));
