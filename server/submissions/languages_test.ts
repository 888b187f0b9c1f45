/** Programs in another language than the default, from submission to replay. */
import assert from "node:assert/strict";
import { changeCohort } from "@/server/classes/cohorts.ts";
import type { Database } from "@/server/db/schema.ts";
import { createRateLimiter } from "@/server/http/rate_limiter.ts";
import { joinClass } from "@/tests/support/storage/join_class.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { type GradingService, startGradingService } from "./grading_service.ts";
import { readExerciseLanguage } from "./read_language.ts";
import { countStaleVerdicts } from "./regrades/stale_verdicts.ts";

const SLUG = "gcounter";
const PYTHON = { language: "python" } as const;

function withGrading(
  workers: number,
  body: (grading: GradingService, db: Database) => Promise<void>,
): Promise<void> {
  return withDatabase(async (db, { dataDir }) => {
    const limits = createRateLimiter({ db, dataDir });
    const grading = await startGradingService({ db, dataDir, limits, workers });
    try {
      await body(grading, db);
    } finally {
      await grading.close();
    }
  });
}

Deno.test("a Python program is graded and replayed as Python, and its verdict is current", () =>
  withGrading(1, async (grading, db) => {
    const starter = await Deno.readTextFile(`exercises/${SLUG}/python/starter.py`);
    const { id } = await grading.submit("ada", SLUG, starter, PYTHON);
    await waitUntil("it is graded", async () => (await grading.submission(id))!.state === "done");

    const submission = (await grading.submission(id))!;
    const { verdict, language, checks } = submission.verdict!;
    assert.deepEqual([submission.language, language, verdict], ["python", "python", "failed"]);
    const everybody = { cohortId: null, instructorId: null };
    const counts = (await countStaleVerdicts(db, grading.currentGraders(), everybody)).get(SLUG)!;
    assert.deepEqual([counts.all, counts.submissions], [1, 0]);

    const { name: check, counterexample } = checks.find((each) => each.counterexample !== null)!;
    const findFailure = async (request: object) => {
      const answer = await grading.replay({ id: "ada" }, submission, { check, ...request });
      assert(answer.kind === "played");
      return answer.played!.judgements[0].failedAt;
    };
    assert.equal(await findFailure({}), counterexample!.culprit);
    const source = await Deno.readTextFile(`solutions/${SLUG}/solution.ts`);
    assert.equal(await findFailure({ source, language: "typescript" }), undefined);
    await assert.rejects(findFailure({ source, language: "go" }), { code: "unknown-language" });
    assert.ok((await grading.replaySolution({ id: "ada" }, submission, check)).events.length > 0);
  }));

Deno.test("submit() refuses a language that the class does not accept, but its draft is saved", () =>
  withGrading(0, async (grading, db) => {
    const id = await joinClass(db, "ada", { slug: SLUG, solutionsOpen: "never", dueAt: null });
    await changeCohort(
      db,
      id,
      {
        ...{ name: "Autumn", timeZone: "UTC", lateRule: "mark", latePercent: 0 },
        ...{ hiddenNames: "all", solutionsOpen: "never", languages: "python" },
      },
      { actorId: "teacher" },
    );

    await assert.rejects(grading.submit("ada", SLUG, "let a;"), {
      status: 403,
      message:
        "Autumn does not accept TypeScript. Write your program in Python, and submit it again.",
    });
    await grading.saveDraft("ada", SLUG, { source: "let a;" });
    await grading.saveDraft("ada", SLUG, { source: "a = 1", ...PYTHON });
    await grading.submit("ada", SLUG, "a = 1", PYTHON);

    assert.equal((await grading.draft("ada", SLUG)).source, "let a;");
    assert.equal((await grading.draft("ada", SLUG, "python")).source, "a = 1");
    const attempts = await grading.attempts("ada", SLUG);
    assert.deepEqual(attempts.map(({ language }) => language), ["python"]);
  }));

Deno.test("readExerciseLanguage() says which language to use if the exercise lacks one", async () => {
  const root = await Deno.makeTempDir();
  try {
    await Deno.mkdir(`${root}/exercises/mine`, { recursive: true });

    assert.equal(await readExerciseLanguage(root, "mine", "typescript"), "typescript");
    assert.equal(await readExerciseLanguage(root, "unknown", "python"), "python");
    await assert.rejects(readExerciseLanguage(root, "mine", "python"), {
      status: 400,
      code: "language-not-offered",
      message: "This exercise cannot be solved in Python. Write it in TypeScript.",
    });
  } finally {
    await Deno.remove(root, { recursive: true });
  }
});
