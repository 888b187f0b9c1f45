import assert from "node:assert/strict";
import { createRateLimiter } from "@/server/http/rate_limiter.ts";
import { openDatabase } from "@/server/db/open_database.ts";
import { createTestStorage, withDatabase } from "@/tests/support/storage/test_storage.ts";
import { createCohort, findCohort, setCohortExercise } from "@/server/classes/cohorts.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { formatId } from "../new_id.ts";
import { type GradingService, startGradingService, type Submission } from "./grading_service.ts";

const SLUG = "vector-clock";
const starter = await Deno.readTextFile(`exercises/${SLUG}/starter.ts`);

async function withGrading(
  body: (
    open: () => Promise<
      { grading: GradingService; waitForVerdict: (id: string) => Promise<Submission> }
    >,
  ) => Promise<void>,
): Promise<void> {
  const scratch = await createTestStorage();
  const db = await openDatabase(scratch.dataDir, scratch.url);
  const openedGradings: GradingService[] = [];
  const openAnother = async () => {
    const resolveById = new Map<string, () => void>();
    const gradedIds = new Set<unknown>();
    const log = ({ event, submission }: Record<string, unknown>) => {
      if (event !== "graded") return;
      gradedIds.add(submission);
      resolveById.get(submission as string)?.();
    };
    const { dataDir } = scratch;
    const limits = createRateLimiter({ db, dataDir });
    const grading = await startGradingService({ db, dataDir, limits, workers: 1, log });
    openedGradings.push(grading);
    const waitForVerdict = async (id: string) => {
      await new Promise<void>((resolve) =>
        gradedIds.has(id) ? resolve() : resolveById.set(id, resolve)
      );
      return (await grading.submission(id))!;
    };
    return { grading, waitForVerdict };
  };
  try {
    await body(openAnother);
  } finally {
    await openedGradings.at(-1)?.close();
    await db.destroy();
    await scratch.remove();
  }
}

Deno.test("startGradingService() stores a submission, grades it and returns the verdict", () =>
  withGrading(async (open) => {
    const { grading, waitForVerdict } = await open();
    const { id } = await grading.submit("ada", SLUG, starter);
    const submission = await waitForVerdict(id);

    assert.equal(submission.state, "done");
    assert.equal(submission.verdict?.verdict, "failed");
    assert.equal(submission.source, starter);
    assert.deepEqual((await grading.attempts("ada", SLUG)).map((each) => each.id), [id]);
    assert.deepEqual((await grading.newest({ limit: 5 })).map((each) => each.id), [id]);
    assert.deepEqual(await grading.attempts("bob", SLUG), []);
    assert.deepEqual(await grading.ready(), { ok: true, waiting: 0 });
  }));

Deno.test("startGradingService() grades the remaining submissions after a restart", () =>
  withGrading(async (open) => {
    const first = await open();
    const { id } = await first.grading.submit("ada", SLUG, starter);
    await first.grading.close();
    const reopened = await open();

    const { verdict } = await reopened.grading.submission(id) as Submission;
    const graded = verdict ?? (await reopened.waitForVerdict(id)).verdict;

    assert.equal(graded?.verdict, "failed");
  }));

Deno.test("submit() rejects unknown exercises, whatever their names", () =>
  withGrading(async (open) => {
    const { grading } = await open();
    for (const slug of ["nope", "../secrets", "", "__proto__"]) {
      await assert.rejects(grading.submit("ada", slug, starter), { code: "unknown-exercise" });
    }
  }));

Deno.test("submit() stores programs that cannot be loaded, and explains why", () =>
  withGrading(async (open) => {
    const { grading, waitForVerdict } = await open();
    const { id } = await grading.submit("ada", SLUG, "export function create( {\n");

    const { verdict } = await waitForVerdict(id);

    assert.equal(verdict?.verdict, "not gradable");
    assert.match(verdict?.reason ?? "", /^Line 2, column 1: /);
    assert.deepEqual(verdict?.position, { line: 2, column: 1 });
  }));

Deno.test("submit() judges and stores a submission by the time of its arrival", () =>
  withDatabase(async (db, { dataDir }) => {
    const dueAt = "2020-01-10T12:00:00.000Z";
    const cohortId = await createCohort(
      db,
      {
        ...{ name: "Winter", timeZone: "UTC", lateRule: "refuse", latePercent: 0 },
        ...{ hiddenNames: "all", solutionsOpen: "never" },
      },
      { actorId: "eve", slugs: [SLUG] },
    );
    const exercise = { cohort_id: cohortId, slug: SLUG, opens_at: null, due_at: dueAt };
    await setCohortExercise(db, exercise, "eve");
    await insertLearnerIfMissing(db, { id: "ada", name: "Ada", createdAt: dueAt });
    await joinCohort(db, (await findCohort(db, cohortId))!.join_code, "ada");
    const limits = createRateLimiter({ db, dataDir });
    const grading = await startGradingService({ db, dataDir, limits, workers: 0 });
    try {
      const arrivedAt = "2020-01-10T11:59:59.999Z";

      await grading.submit("ada", SLUG, starter, {
        arrival: { id: "s1", atMs: Date.parse(arrivedAt) },
      });

      assert.equal((await grading.submission("s1"))?.createdAt, arrivedAt);
      await assert.rejects(grading.submit("ada", SLUG, starter), { code: "too-late" });
      const delayed = { id: "s2", atMs: Date.now(), creditedAtMs: Date.parse(dueAt) };
      await grading.submit("ada", SLUG, starter, { arrival: delayed });
      assert.equal((await grading.submission("s2"))?.createdAt, dueAt);
    } finally {
      await grading.close();
    }
  }));

Deno.test("an attempt is listed first, even if the clock was ahead during the last one", () =>
  withGrading(async (open) => {
    const { grading } = await open();
    const atMs = Date.now() + 45 * 60_000;
    const ids = [
      await grading.submit("ada", SLUG, "(", { arrival: { id: formatId(atMs, 0), atMs } }),
    ];

    for (const source of ["((", "((("]) ids.unshift(await grading.submit("ada", SLUG, source));

    assert.deepEqual((await grading.attempts("ada", SLUG)).map(({ id }) => ({ id })), ids);
  }));
