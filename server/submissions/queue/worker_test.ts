import assert from "node:assert/strict";
import { openDatabase } from "@/server/db/open_database.ts";
import { createTestStorage } from "@/tests/support/storage/test_storage.ts";
import { rejectRows } from "@/tests/support/storage/reject_rows.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { enqueueSubmission, leaseSubmission, listUngradedSubmissions } from "./queue.ts";
import { createReadinessCheck } from "./readiness.ts";
import { createRegrade } from "../regrades/regrades.ts";
import type { Database } from "@/server/db/schema.ts";
import { findSubmission } from "../submissions.ts";
import { type Grader, GradingAbortedError } from "../grader/grader.ts";
import type { SubmissionVerdict } from "../grader/verdict.ts";
import { SubmissionProgressHub } from "./submission_progress_hub.ts";
import { type GradingWorkers, PAUSED_MAX, startGradingWorkers } from "./worker.ts";

const NEVER_MS = 24 * 3_600_000;
const PAUSED_MB_MAX = 1_000;

type Line = Record<string, unknown>;

/** A queue with a fake grader, and the log of its workers. */
interface WorkerTest {
  readonly db: Database;
  submit(id: string, learnerId?: string): Promise<void>;
  start(grade: Grader["grade"], count?: number, checkSlice?: Grader["checkSlice"]): GradingWorkers;
  /**
   * Grades at once, except for programs named "slow…", which stay in `held` until they end. Those
   * named "slow stalled…" get no CPU time.
   */
  readonly holdSlow: Grader["grade"];
  readonly held: Map<string, { finish(): void; end(): void; isLow(): boolean }>;
  /** Resolves with the first log line about an event, or the given number of them. */
  logged(event: string, count?: number): Promise<Line>;
}

async function withWorkers(
  body: (context: WorkerTest) => Promise<void>,
  slowAfterMs = NEVER_MS,
): Promise<void> {
  const scratch = await createTestStorage();
  const db = await openDatabase(scratch.dataDir, scratch.url);
  const lines: Line[] = [];
  let workers: GradingWorkers | undefined;
  const hub = new SubmissionProgressHub({ db, log: () => {} });
  const logged = (event: string, count = 1) =>
    waitUntil(`${event} is logged`, () => lines.filter((line) => line.event === event)[count - 1]);
  const log = (line: Line) => void lines.push(line);
  const held: WorkerTest["held"] = new Map();
  const holdSlow: Grader["grade"] = async (slug, source, { signals, onChild } = {}) => {
    if (!source.startsWith("slow")) return verdictOf(slug, "passed");
    onChild!(() => {
      log({ event: "measured" });
      return Promise.resolve(source.includes("stalled") ? slowAfterMs / 2 : NEVER_MS);
    });
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    const end = () => reject(new GradingAbortedError("abandoned", ""));
    signals!.abandon.onabort = end;
    held.set(source, { finish: resolve, end, isLow: () => signals!.lowerPriority.aborted });
    await promise.finally(() => held.delete(source));
    return verdictOf(slug, "passed");
  };
  const start: WorkerTest["start"] = (
    grade,
    count = 1,
    checkSlice = () => Promise.resolve({ runs: 0 }),
  ) => {
    const grader = createFakeGrader(grade, checkSlice, () => held.forEach(({ end }) => end()));
    const limits = { workerCount: count, slowAfterMs, pausedMbMax: PAUSED_MB_MAX };
    return workers = startGradingWorkers({ db, grader, hub, log, ...limits });
  };
  const submit = (id: string, learnerId = "ada") =>
    enqueueSubmission(db, {
      id,
      learnerId,
      learnerName: "Ada",
      slug: "x",
      source: id,
      createdAt: new Date().toISOString(),
    });
  try {
    await body({ db, submit, start, logged, held, holdSlow });
  } finally {
    await workers?.stop();
    await db.destroy();
    await scratch.remove();
  }
}

function createFakeGrader(
  grade: Grader["grade"],
  checkSlice: Grader["checkSlice"],
  onClose: () => void,
): Grader {
  const hashes = { engine: "", graders: new Map() };
  let isClosed = false;
  return {
    sandboxLayers: "",
    slugs: ["x"],
    hashes,
    hashesOf: () => hashes,
    // Like the real one. A worker that is claiming a job while it stops may still get it.
    grade: (...args) =>
      isClosed ? Promise.reject(new GradingAbortedError("abandoned", "")) : grade(...args),
    replay: () => Promise.reject(new Error("Nothing is played here")),
    checkSlice,
    findStage: () => Promise.resolve(undefined),
    nameMistake: () => Promise.resolve(undefined),
    createUngradedVerdict: (slug, _, reason) =>
      Promise.resolve(verdictOf(slug, "not gradable", reason)),
    childCounts: () => ({ started: 0, died: 0, notStarted: 0 }),
    findFault: () => Promise.resolve(undefined),
    fault: () => undefined,
    close() {
      isClosed = true;
      return Promise.resolve(onClose());
    },
  };
}

function verdictOf(
  slug: string,
  verdict: SubmissionVerdict["verdict"],
  reason = "",
): SubmissionVerdict {
  return {
    version: 1,
    slug,
    verdict,
    reason,
    score: 0,
    checks: [],
    hashes: { submission: "", grader: "g", engine: "" },
    seeds: [1],
    stats: { schedules: 0, events: 0, states: 0, milliseconds: 0 },
  };
}

Deno.test("startGradingWorkers() grades waiting submissions, and later ones", () =>
  withWorkers(async ({ db, submit, start, logged }) => {
    await submit("s1");
    const workers = start((slug) => Promise.resolve(verdictOf(slug, "passed")));
    await logged("graded");
    await submit("s2");
    workers.wake();
    await logged("graded", 2);

    for (const id of ["s1", "s2"]) {
      const submission = await findSubmission(db, id);
      assert.equal(submission?.state, "done");
      assert.equal(JSON.parse(submission?.json ?? "null").verdict, "passed");
    }
  }));

Deno.test("startGradingWorkers() gives up a submission after it has killed three child processes", () =>
  withWorkers(async ({ db, submit, start, logged }) => {
    let tries = 0;
    await submit("s1");
    start(() => {
      tries++;
      return Promise.reject(new GradingAbortedError("died", "exit code 1"));
    });
    await logged("graded");

    const { verdict, reason } = JSON.parse((await findSubmission(db, "s1"))?.json ?? "null");
    assert.equal(tries, 3);
    assert.equal(verdict, "not gradable");
    assert.match(reason, /crashed 3 times/);
  }));

Deno.test("startGradingWorkers() does not blame a submission if a child process cannot start", () =>
  withWorkers(async ({ db, submit, start, logged }) => {
    let tries = 0;
    await submit("s1");
    const workers = start((slug) => {
      if (++tries <= 4) return Promise.reject(new GradingAbortedError("not started", "no memory"));
      return Promise.resolve(verdictOf(slug, "passed"));
    });
    for (let count = 1; count <= 4; count++) {
      await logged("child not started", count);
      workers.wake();
    }
    await logged("graded");

    assert.equal(JSON.parse((await findSubmission(db, "s1"))?.json ?? "null").verdict, "passed");
  }));

Deno.test("stop() releases the submissions that are being graded", () =>
  withWorkers(async ({ db, submit, start }) => {
    const { promise, reject } = Promise.withResolvers<SubmissionVerdict>();
    const gradingStarted = Promise.withResolvers<void>();
    await submit("s1");
    const workers = start(() => {
      gradingStarted.resolve();
      return promise;
    });
    await gradingStarted.promise;
    const stopped = workers.stop();
    reject(new GradingAbortedError("abandoned", "closed"));
    await stopped;

    assert.equal((await findSubmission(db, "s1"))?.state, "queued");
    assert.equal(
      (await leaseSubmission(db, { workerId: "next", nowMs: 0, untilMs: 1 }))?.deaths,
      0,
    );
  }));

/** Grades two programs, and then starts a dry run with another grader. */
async function beginDryRun({ db, submit, logged, start }: WorkerTest): Promise<void> {
  await submit("t1");
  await submit("t2");
  const workers = start((slug) => Promise.resolve(verdictOf(slug, "passed")));
  await logged("graded", 2);
  await workers.stop();
  const now = { slug: "x", graderHash: "new", engineHash: "new" };
  const learners = { cohortId: null, instructorId: null };
  const commonFields = { scope: "all", learners, actorId: "eve", createdAt: "" } as const;
  assert.equal(await createRegrade(db, { ...now, ...commonFields, id: "r1" }), 2);
}

Deno.test("startGradingWorkers() runs dry runs only if no learner is waiting", () =>
  withWorkers(async (context) => {
    await beginDryRun(context);
    await context.submit("s1");
    const order: string[] = [];

    context.start((slug, source) => {
      order.push(source);
      return Promise.resolve(verdictOf(slug, "passed"));
    });

    await context.logged("tried", 2);
    assert.deepEqual(order, ["s1", "t1", "t2"]);
  }));

/** Like `beginDryRun`, but the verdict of "t1" is a finding, which this returns. */
async function beginDryRunWithFinding(context: WorkerTest): Promise<SubmissionVerdict> {
  await beginDryRun(context);
  const finding = { ...verdictOf("x", "failed"), isFromDeepCheck: true } as const;
  await context.db.updateTable("verdicts").set({ verdict: "failed", json: JSON.stringify(finding) })
    .where("submission_id", "=", "t1").execute();
  return finding;
}

Deno.test("a dry run that repeats the deep check lets submissions go between its slices", () =>
  withWorkers(async (context) => {
    const finding = await beginDryRunWithFinding(context);
    const order: string[] = [];

    context.start(
      (slug, source) => {
        order.push(source);
        return Promise.resolve(verdictOf(slug, "passed"));
      },
      1,
      async (_, __, { slice }) => {
        order.push(`slice ${slice}`);
        if (slice === 0) await context.submit("s1");
        return { runs: 1, ...slice === 1 && { finding } };
      },
    );

    await context.logged("tried", 2);
    assert.deepEqual(order, ["t1", "slice 0", "s1", "slice 1", "t2"]);
  }));

Deno.test("a dry run keeps a finding that counts, and asks for no others", () =>
  withWorkers(async (context) => {
    const { db, start, logged } = context;
    const finding = await beginDryRunWithFinding(context);

    start(
      (slug) => Promise.resolve(verdictOf(slug, "passed")),
      1,
      (_, __, { slice }) => Promise.resolve({ runs: 1, ...slice === 2 && { finding } }),
    );

    await logged("tried", 2);
    const jobs = await db.selectFrom("regrade_jobs").orderBy("id").select("verdict").execute();
    assert.deepEqual(jobs.map(({ verdict }) => verdict), ["failed", "passed"]);
  }));

Deno.test("startGradingWorkers() keeps one worker free for learners during dry runs", () =>
  withWorkers(async (context) => {
    await beginDryRun(context);
    let endDryRuns = () => {};
    const dryRunsMayEnd = new Promise<void>((resolve) => endDryRuns = resolve);

    const workers = context.start(async (slug, source) => {
      if (source !== "s1") await dryRunsMayEnd;
      return verdictOf(slug, "passed");
    }, 2);
    await context.submit("s1");
    workers.wake();

    // The dry runs end after this submission: if both workers took dry runs, this would wait
    // forever.
    await context.logged("graded", 3);
    endDryRuns();
    await context.logged("tried", 2);
  }));

Deno.test("a verdict that the database rejects is replaced, and every process reports it", () =>
  withWorkers(async ({ db, submit, start, logged }) => {
    await rejectRows(db, "verdicts", "json like '%→%'");
    await submit("s1");
    let gradingCount = 0;

    start((slug) => Promise.resolve(verdictOf(slug, "failed", `${++gradingCount} → b`)));
    await logged("graded");

    assert.equal((await logged("verdict-not-stored")).submission, "s1");
    assert.equal(JSON.parse((await findSubmission(db, "s1"))!.json!).verdict, "our fault");
    const row = await db.selectFrom("verdicts").select("grader_hash").executeTakeFirstOrThrow();
    assert.equal(row.grader_hash, "", "no grader has this version, so a regrade takes it");
    assert.equal(gradingCount, 1);
    const { ok, warning } = await createReadinessCheck({ db, findChildFault: () => undefined })();
    assert.deepEqual([ok, warning], [true, "verdict-not-stored"]);
  }));

Deno.test("a submission whose verdicts are all rejected is graded once, and holds up no other", () =>
  withWorkers(async ({ db, submit, start, logged }) => {
    const allow = await rejectRows(db, "verdicts", "submission_id = 's1'");
    for (const id of ["s1", "s2"]) await submit(id);
    const graded: string[] = [];
    const workers = start((slug, source) => {
      graded.push(source);
      return Promise.resolve(verdictOf(slug, "passed"));
    });
    const { findVerdictFault } = workers;
    const check = createReadinessCheck({
      db,
      findChildFault: () => undefined,
      findVerdictFault,
    });
    const readLease = async () =>
      (await db.selectFrom("submissions").where("id", "=", "s1").select("lease_until_ms")
        .executeTakeFirstOrThrow()).lease_until_ms!;

    assert.equal((await logged("graded")).submission, "s2");
    const firstLease = await readLease();
    await waitUntil("the lease is renewed", async () => await readLease() > firstLease);
    const { ok, fault } = await check();
    assert.deepEqual([ok, fault], [false, "cannot-store"]);

    await allow();
    await waitUntil("the process is healthy", async () => (await check()).ok);
    assert.equal((await findSubmission(db, "s1"))?.state, "done");
    assert.deepEqual(graded, ["s1", "s2"]);
  }));

Deno.test("a learner's slow programs leave a worker for everybody else", () =>
  withWorkers(async ({ submit, start, logged }) => {
    const slow = Promise.withResolvers<void>();
    const started: string[] = [];
    await submit("a1");
    const workers = start(async (slug, source) => {
      started.push(source);
      if (source !== "b1") await slow.promise;
      return verdictOf(slug, "passed");
    }, 2);
    await waitUntil("the first is being graded", () => started.length === 1);

    await submit("a2");
    await submit("b1", "bob");
    workers.wake();
    await logged("graded");
    await submit("b2", "bob");
    workers.wake();
    await waitUntil("another is being graded", () => started.length === 3);

    const order = [...started];
    slow.resolve();
    assert.deepEqual(order, ["a1", "b1", "b2"]);
    await logged("graded", 4);
  }));

const SOON_MS = 150;

function listPriorities({ held }: WorkerTest): string[] {
  return [...held].map(([id, { isLow }]) => `${id} ${isLow() ? "low" : "normal"}`).sort();
}

Deno.test("a slow program goes on at a low priority, and the next is set aside only for another", () =>
  withWorkers(async (context) => {
    const { db, submit, start, logged, held, holdSlow } = context;
    for (const id of ["slow1", "slow2"]) await submit(id, id);
    start(holdSlow);
    await logged("slow", 2);
    assert.deepEqual(listPriorities(context), ["slow1 low", "slow2 normal"]);

    await submit("t1", "slow2");

    assert.equal((await logged("graded")).submission, "t1");
    assert.deepEqual(await listUngradedSubmissions(db), [
      { id: "slow1", state: "running", isSlow: true },
      { id: "slow2", state: "queued", isSlow: true },
    ]);
    held.get("slow1")!.finish();
    await waitUntil("the other starts over", () => held.has("slow2"));
    assert.deepEqual(listPriorities(context), ["slow2 low"]);
    held.get("slow2")!.finish();
    await logged("graded", 3);
  }, SOON_MS));

Deno.test("a program that gets no CPU time is not slow, however long it takes", () =>
  withWorkers(async (context) => {
    const { db, submit, start, logged, holdSlow } = context;
    await submit("slow stalled");
    await submit("t1", "bob");
    start(holdSlow);

    await logged("measured", 5);

    assert.deepEqual(await listUngradedSubmissions(db), [
      { id: "slow stalled", state: "running" },
      { id: "t1", state: "queued" },
    ]);
  }, SOON_MS));

Deno.test("a slow program keeps its priority until another is graded", () =>
  withWorkers(async (context) => {
    const { submit, start, logged, held, holdSlow } = context;
    await submit("slow1");
    start(holdSlow);
    await logged("slow");
    assert.deepEqual(listPriorities(context), ["slow1 normal"]);

    await submit("t1", "bob");

    await waitUntil("it gives way", () => held.get("slow1")!.isLow());
  }, SOON_MS));

Deno.test("many slow programs take bounded room, and hold up nobody after a restart", () =>
  withWorkers(async (context) => {
    const { submit, start, logged, held, holdSlow } = context;
    for (let count = 1; count <= 7; count++) await submit(`slow${count}`, `learner${count}`);
    const workers = start(holdSlow, 2);
    await logged("slow", 7);
    assert.equal(held.size, 4);
    await workers.stop();
    await submit("t1");

    start(holdSlow, 2);

    await logged("graded");
    await waitUntil("the slow lane is full", () => held.size >= 2);
    assert.deepEqual(listPriorities(context), ["slow1 low", "slow2 low"]);
  }, SOON_MS));

Deno.test("a learner's newer program need not wait until the older one counts as slow", () =>
  withWorkers(async (context) => {
    const { db, submit, start, logged, held, holdSlow } = context;
    await submit("slow1");
    start(holdSlow, 2);
    await waitUntil("the first is being graded", () => held.size === 1);

    await submit("t1");

    await logged("graded");
    assert.deepEqual(listPriorities(context), ["slow1 normal"]);
    assert.deepEqual(await listUngradedSubmissions(db), [{ id: "slow1", state: "running" }]);
  }, 60_000));

Deno.test("slow dry runs give way to a learner, even with a single worker", () =>
  withWorkers(async (context) => {
    const { submit, start, logged, holdSlow } = context;
    await beginDryRun(context);
    start((slug, source, options) => holdSlow(slug, source.replace("t", "slow"), options));
    await logged("slow", 2);

    await submit("s1");

    await logged("graded", 3);
    assert.deepEqual(listPriorities(context), ["slow1 low"]);
  }, SOON_MS));

/**
 * Returns a grader whose programs outlast their first look, and the steps that it has taken.
 *
 * @param memoryMb the size of a paused process. Undefined if this machine cannot pause one.
 */
function createLookingGrader(memoryMb: number | undefined, holdSlow: Grader["grade"]) {
  const steps: string[] = [];
  const grade: Grader["grade"] = async (slug, source, options) => {
    if (source.startsWith("slow")) return await holdSlow(slug, source, options);
    steps.push(`look ${source}`);
    await options.firstLook.onEnd(memoryMb && ((wait) => wait(memoryMb)));
    const isDropped = options.signals.abandon.aborted;
    steps.push(`${isDropped ? "drop" : "end"} ${source}`);
    if (isDropped) throw new GradingAbortedError("abandoned", "");
    return verdictOf(slug, "passed");
  };
  return { grade, steps };
}

const LOOK_CASES = [
  ["waits in its process", 1, "abc", "look a, look b, look c, end c, end a, end b"],
  [
    "starts over if the paused ones would take too much memory",
    PAUSED_MB_MAX / 2 + 1,
    "abc",
    "look a, look b, drop b, look c, end c, end a, look b, end b",
  ],
  [
    "starts over if it cannot be paused",
    undefined,
    "ab",
    "look a, drop a, look b, end b, look a, end a",
  ],
] as const;

for (const [behavior, memoryMb, ids, expected] of LOOK_CASES) {
  Deno.test(`after its first look, a grading lets others go first, and ${behavior}`, () =>
    withWorkers(async ({ submit, start, logged, holdSlow }) => {
      const { grade, steps } = createLookingGrader(memoryMb, holdSlow);
      for (const id of ids) await submit(id, id);

      start(grade);

      await logged("graded", ids.length);
      assert.equal(steps.join(", "), expected);
    }));
}

Deno.test("only a limited number of gradings are paused, however small they are", () =>
  withWorkers(async ({ submit, start, logged, holdSlow }) => {
    const { grade, steps } = createLookingGrader(1, holdSlow);
    const ids = Array.from({ length: PAUSED_MAX + 2 }, (_, index) => `p${100 + index}`);
    for (const id of ids) await submit(id, id);

    start(grade);

    await logged("graded", ids.length);
    assert.deepEqual(steps.filter((step) => step.startsWith("drop")), [`drop ${ids.at(-2)}`]);
  }));

/** Starts a worker that pauses "a", and is then busy with a slow program. */
async function pauseOne({ submit, start, held, holdSlow }: WorkerTest) {
  const { grade, steps } = createLookingGrader(1, holdSlow);
  for (const id of ["a", "slow"]) await submit(id, id);
  const workers = start(grade);
  await waitUntil("the slow program is being graded", () => held.size === 1);
  return { workers, steps };
}

Deno.test("stopping the workers frees a paused submission for other processes", () =>
  withWorkers(async (context) => {
    await (await pauseOne(context)).workers.stop();

    const { state, lease_owner } = (await context.db.selectFrom("submissions").selectAll()
      .where("id", "=", "a").executeTakeFirst())!;
    assert.deepEqual([state, lease_owner], ["queued", null]);
  }));

Deno.test("a paused grading ends once another process has taken its submission", () =>
  withWorkers(async (context) => {
    const { steps } = await pauseOne(context);

    await context.db.updateTable("submissions").where("id", "=", "a")
      .set({ lease_owner: "other", lease_until_ms: Number.MAX_SAFE_INTEGER }).execute();

    await waitUntil("it is dropped", () => steps.includes("drop a"));
  }));
