import assert from "node:assert/strict";
import { sql } from "kysely";
import { explainLastStatement, explainQuery } from "@/tests/support/storage/explain_query.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import type { Database } from "@/server/db/schema.ts";
import { recordCrash, releaseLease, renewLease } from "./leases.ts";
import {
  countUngradedSubmissions,
  enqueueSubmission,
  leaseSubmission,
  measureQueue,
  storeVerdict,
} from "./queue.ts";
import { findSubmission, listAttempts, listNewestSubmissions } from "../submissions.ts";

const VERDICT = {
  verdict: "passed",
  score: 100,
  json: "{}",
  createdAt: "2026-11-23T00:00:02Z",
} as const;

async function submit(db: Database, id: string, learnerId = "ada"): Promise<void> {
  await enqueueSubmission(db, {
    id,
    learnerId,
    learnerName: `Learner ${learnerId}`,
    slug: "vector-clock",
    source: `// ${id}`,
    createdAt: "2026-11-23T00:00:00Z",
  });
}

/** Claims all waiting submissions, and returns their ids in order. */
async function claimAll(db: Database, nowMs = 0): Promise<string[]> {
  const ids: string[] = [];
  for (;;) {
    const claimed = await leaseSubmission(db, { workerId: "worker", nowMs, untilMs: nowMs + 100 });
    if (claimed === undefined) return ids;
    ids.push(claimed.id);
  }
}

Deno.test("enqueueSubmission() stores a submission", () =>
  withDatabase(async (db) => {
    await submit(db, "s1");

    const submission = await findSubmission(db, "s1");

    assert.equal(submission?.learner_name, "Learner ada");
    assert.equal(submission?.source, "// s1");
    assert.equal(submission?.state, "queued");
    assert.equal(submission?.json, null);
  }));

Deno.test("enqueueSubmission() stores any text unchanged", () =>
  withDatabase(async (db) => {
    const source = "const text = 'é 🙂';\r\n\t// \u2028\n";
    await enqueueSubmission(db, {
      id: "s1",
      learnerId: "ada",
      learnerName: "Ada",
      slug: "x",
      source,
      createdAt: "",
    });

    assert.equal((await findSubmission(db, "s1"))?.source, source);
    assert.equal(
      (await leaseSubmission(db, { workerId: "w", nowMs: 0, untilMs: 1 }))?.source,
      source,
    );
  }));

Deno.test("leaseSubmission() takes turns between learners, even if one has submitted fifty programs", () =>
  withDatabase(async (db) => {
    for (let index = 10; index < 60; index++) await submit(db, `a${index}`, "ada");
    const first = await leaseSubmission(db, { workerId: "worker", nowMs: 0, untilMs: 100 });
    await submit(db, "b1", "bob");
    await submit(db, "b2", "bob");

    const order = await claimAll(db);

    assert.equal(first?.id, "a10");
    assert.deepEqual(order.slice(0, 4), ["b1", "a11", "b2", "a12"]);
  }));

Deno.test("leaseSubmission() returns the older of two submissions with the same turn", () =>
  withDatabase(async (db) => {
    await submit(db, "s2", "bob");
    await submit(db, "s1", "ada");

    assert.deepEqual(await claimAll(db), ["s1", "s2"]);
  }));

Deno.test("renewLease(), releaseLease(), storeVerdict() and recordCrash() change only the given submission", () =>
  withDatabase(async (db) => {
    for (const id of ["s1", "s2", "s3", "s4"]) await submit(db, id, id);
    await claimAll(db);

    await renewLease(db, "submissions", "s1", { workerId: "worker", untilMs: 500 });
    await releaseLease(db, "submissions", "s1", "another");
    await releaseLease(db, "submissions", "s2", "worker");
    await storeVerdict(db, "s3", "worker", VERDICT);
    await recordCrash(db, "submissions", "s4");

    const states = await db.selectFrom("submissions").orderBy("id")
      .select(["id", "state", "lease_until_ms as until", "deaths"]).execute();
    assert.deepEqual(
      states.map(({ id, state, until, deaths }) => [id, state, until && Number(until), deaths]),
      [
        ["s1", "running", 500, 0],
        ["s2", "queued", null, 0],
        ["s3", "done", null, 0],
        ["s4", "running", 100, 1],
      ],
    );
  }));

Deno.test("leaseSubmission() leases a submission to only one worker", () =>
  withDatabase(async (db) => {
    await submit(db, "s1");

    const claims = await Promise.all(
      ["one", "other"].map((workerId) => leaseSubmission(db, { workerId, nowMs: 0, untilMs: 100 })),
    );

    assert.equal(claims.filter((each) => each !== undefined).length, 1);
  }));

Deno.test("leaseSubmission() returns a submission again only after its lease has ended", () =>
  withDatabase(async (db) => {
    await submit(db, "s1");
    await leaseSubmission(db, { workerId: "dead", nowMs: 0, untilMs: 100 });

    assert.equal(
      await leaseSubmission(db, { workerId: "other", nowMs: 100, untilMs: 200 }),
      undefined,
    );
    assert.equal(
      (await leaseSubmission(db, { workerId: "other", nowMs: 101, untilMs: 200 }))?.id,
      "s1",
    );
    assert.equal(
      await renewLease(db, "submissions", "s1", { workerId: "dead", untilMs: 300 }),
      false,
    );
    assert.equal(await storeVerdict(db, "s1", "dead", VERDICT), false);
    assert.equal(await storeVerdict(db, "s1", "other", VERDICT), true);
  }));

Deno.test("renewLease() extends the lease, so that nobody else gets the submission", () =>
  withDatabase(async (db) => {
    await submit(db, "s1");
    await leaseSubmission(db, { workerId: "worker", nowMs: 0, untilMs: 100 });

    assert.equal(
      await renewLease(db, "submissions", "s1", { workerId: "worker", untilMs: 300 }),
      true,
    );
    assert.deepEqual(await claimAll(db, 200), []);
  }));

Deno.test("releaseLease() puts a submission back at its place in the queue", () =>
  withDatabase(async (db) => {
    await submit(db, "s1");
    await submit(db, "s2");
    await leaseSubmission(db, { workerId: "worker", nowMs: 0, untilMs: 100 });

    await releaseLease(db, "submissions", "s1", "worker");

    assert.deepEqual(await claimAll(db), ["s1", "s2"]);
  }));

Deno.test("storeVerdict() stores only the first verdict", () =>
  withDatabase(async (db) => {
    await submit(db, "s1");
    await leaseSubmission(db, { workerId: "worker", nowMs: 0, untilMs: 100 });

    assert.equal(await storeVerdict(db, "s1", "worker", VERDICT), true);
    assert.equal(await storeVerdict(db, "s1", "worker", { ...VERDICT, json: "other" }), false);

    const submission = await findSubmission(db, "s1");
    assert.equal(submission?.state, "done");
    assert.equal(submission?.json, "{}");
    assert.equal(await countUngradedSubmissions(db), 0);
    assert.deepEqual(await claimAll(db, 1_000), []);
  }));

Deno.test("recordCrash() counts the crash, and leaseSubmission() returns the count", () =>
  withDatabase(async (db) => {
    await submit(db, "s1");
    await leaseSubmission(db, { workerId: "worker", nowMs: 0, untilMs: 100 });
    await recordCrash(db, "submissions", "s1");
    await releaseLease(db, "submissions", "s1", "worker");

    assert.equal(
      (await leaseSubmission(db, { workerId: "worker", nowMs: 0, untilMs: 100 }))?.deaths,
      1,
    );
  }));

Deno.test("leaseSubmission() returns only exercises that the grader knows", () =>
  withDatabase(async (db) => {
    await submit(db, "s1");
    const lease = { workerId: "worker", nowMs: 0, untilMs: 100 };

    assert.equal(await leaseSubmission(db, { ...lease, slugs: ["gcounter"] }), undefined);
    assert.equal(
      (await leaseSubmission(db, { ...lease, slugs: ["gcounter", "vector-clock"] }))?.id,
      "s1",
    );
  }));

Deno.test("leaseSubmission() resets the number of crashes if the whole grader has died", () =>
  withDatabase(async (db) => {
    await submit(db, "s1");
    await leaseSubmission(db, { workerId: "worker", nowMs: 0, untilMs: 100 });
    await recordCrash(db, "submissions", "s1");

    assert.equal(
      (await leaseSubmission(db, { workerId: "other", nowMs: 101, untilMs: 200 }))?.deaths,
      0,
    );
  }));

Deno.test("listAttempts() and listNewestSubmissions() return the newest first", () =>
  withDatabase(async (db) => {
    for (const id of ["s1", "s2", "s3"]) await submit(db, id);
    await submit(db, "s4", "bob");

    const ids = (list: readonly { id: string }[]) => list.map((each) => each.id);

    assert.deepEqual(ids(await listAttempts(db, "ada", "vector-clock")), ["s3", "s2", "s1"]);
    assert.deepEqual(ids(await listNewestSubmissions(db, { limit: 2 })), ["s4", "s3"]);
    assert.deepEqual(ids(await listNewestSubmissions(db, { limit: 2, before: "s3" })), [
      "s2",
      "s1",
    ]);
  }));

Deno.test("lists of submissions show each result, and contain no programs or complete verdicts", () =>
  withDatabase(async (db) => {
    await submit(db, "s1");
    await submit(db, "s2");
    await leaseSubmission(db, { workerId: "worker", nowMs: 0, untilMs: 1 });
    const failures = [{ check: "order" }, { check: "causes" }];
    await storeVerdict(db, "s1", "worker", { ...VERDICT, verdict: "failed", score: 40, failures });

    const attempts = await listAttempts(db, "ada", "vector-clock");

    const outcomes = attempts.map(({ verdict, score, failed }) => ({ verdict, score, failed }));
    assert.deepEqual(outcomes, [
      { verdict: null, score: null, failed: null },
      { verdict: "failed", score: 40, failed: "order" },
    ]);
    assert.deepEqual(await listNewestSubmissions(db, { limit: 2 }), attempts);
    // The lists contain no sources and verdicts, since those of three hundred attempts would need
    // too much memory.
    for (const row of attempts) assert.ok(!("source" in row) && !("json" in row));
  }));

Deno.test("measureQueue() counts waiting and running submissions, and finds the oldest", () =>
  withDatabase(async (db) => {
    assert.deepEqual(await measureQueue(db), { queued: 0, running: 0, oldestQueued: null });
    for (const id of ["s1", "s2", "s3", "s4"]) await submit(db, id);
    await leaseSubmission(db, { workerId: "worker", nowMs: 0, untilMs: 100 });
    await storeVerdict(db, "s1", "worker", VERDICT);
    await leaseSubmission(db, { workerId: "worker", nowMs: 0, untilMs: 100 });

    const figures = await measureQueue(db);

    assert.deepEqual(figures, { queued: 2, running: 1, oldestQueued: "2026-11-23T00:00:00Z" });
  }));

Deno.test("leaseSubmission() and enqueueSubmission() use the index of waiting submissions", () =>
  withDatabase(async (db) => {
    const plan = await explainQuery(
      db,
      sql`select id from submissions where state <> 'done' order by turn, id limit 1`,
    );

    assert.match(plan, /submissions_waiting/);
  }));

Deno.test("leaseSubmission() reads no graded submissions to find those of its exercises", () =>
  withDatabase(async (db) => {
    const lease = { workerId: "w", nowMs: 0, untilMs: 1, slugs: ["x", "y"] };

    const plan = await explainLastStatement(db, (db) => leaseSubmission(db, lease));

    assert.match(plan, /submissions_waiting/);
  }));

Deno.test("leaseSubmission() gives each submission to only one of many concurrent workers", () =>
  withDatabase(async (db) => {
    const ids = Array.from({ length: 12 }, (_, index) => `s${index}`);
    await Promise.all(ids.map((id) => submit(db, id, `learner ${id}`)));

    const claims = await Promise.all(
      ids.map((id) => leaseSubmission(db, { workerId: id, nowMs: 0, untilMs: 100 })),
    );

    // Some workers may get nothing, since another one was faster. They would try again.
    const claimed = claims.flatMap((each) => each?.id ?? []);
    assert.ok(claimed.length > 0);
    assert.equal(new Set(claimed).size, claimed.length);
  }));

Deno.test("enqueueSubmission() gives each of a learner's submissions its own turn, also for concurrent calls", () =>
  withDatabase(async (db) => {
    await Promise.all(["s1", "s2", "s3", "s4"].map((id) => submit(db, id)));

    const rows = await db.selectFrom("submissions").select("turn").orderBy("turn").execute();
    assert.deepEqual(rows.map(({ turn }) => turn), [0, 1, 2, 3]);
  }));

Deno.test("a worker can skip the learners whom other workers are busy with", () =>
  withDatabase(async (db) => {
    for (const id of ["a1", "a2"]) await submit(db, id);
    const lease = async (workerId: string, busyWorkerIds: string[]) =>
      (await leaseSubmission(db, { workerId, nowMs: 0, untilMs: 100, busyWorkerIds }))?.id;

    assert.deepEqual([await lease("w1", []), await lease("w2", ["w1"])], ["a1", undefined]);
    await submit(db, "b1", "bob");
    assert.deepEqual([await lease("w2", ["w1"]), await lease("w3", ["w2"])], ["b1", "a2"]);
  }));
