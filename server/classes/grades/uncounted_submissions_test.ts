import assert from "node:assert/strict";
import { mergeLearners } from "@/server/accounts/merge_learners.ts";
import type { Database } from "@/server/db/schema.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import {
  enqueueSubmission,
  leaseSubmission,
  type NewSubmission,
  storeVerdict,
} from "@/server/submissions/queue/queue.ts";
import { readSolutionAccess } from "@/server/submissions/solutions/solution_access.ts";
import { stopClock } from "@/tests/support/stop_clock.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { newId } from "../../new_id.ts";
import { findPassingSubmissionId } from "../checkoffs/checkoffs.ts";
import { listCheckoffStudents } from "../checkoffs/students.ts";
import { readCohortNotes } from "../cohort_notes.ts";
import {
  changeCohort,
  type CohortSettings,
  createCohort,
  findCohort,
  setCohortExercise,
} from "../cohorts.ts";
import { joinCohort } from "../roster/members.ts";
import { listGrades } from "./grades.ts";

const slug = "sets";
const SETTINGS: CohortSettings = {
  ...{ name: "Autumn", timeZone: "UTC", lateRule: "mark", latePercent: 10 },
  ...{ hiddenNames: "all", solutionsOpen: "passed" },
};
const START_MS = Date.UTC(2027, 0, 1);
const HOUR_MS = 3_600_000;

/** Runs a test with a cohort. Each of its actions happens a minute after the last one. */
async function withCohort(body: (cohort: ReturnType<typeof actIn>) => Promise<void>) {
  await withDatabase(async (db) => {
    using clock = stopClock(START_MS);
    await insertLearnerIfMissing(db, { id: "ada", name: "Ada", createdAt: "2026" });
    const id = await createCohort(db, SETTINGS, { actorId: "eve", slugs: [slug] });
    await body(actIn(db, id, (ms = 60_000) => new Date(clock.nowMs += ms).toISOString()));
  });
}

function actIn(db: Database, id: string, wait: (ms?: number) => string) {
  return {
    db,
    id,
    wait,
    async join() {
      wait();
      await joinCohort(db, (await findCohort(db, id))!.join_code, "ada");
    },
    async change(settings: Partial<CohortSettings>) {
      wait();
      await changeCohort(db, id, { ...SETTINGS, ...settings }, { actorId: "eve" });
    },
    async openAfter(hours: number) {
      wait();
      const opens_at = new Date(START_MS + hours * HOUR_MS).toISOString();
      await setCohortExercise(db, { cohort_id: id, slug, opens_at, due_at: null }, "eve");
    },
    /** Submits in a browser where Ada is signed out, and then signs her in. */
    async submit(score: number, more: Partial<NewSubmission> = {}) {
      const [createdAt, id, learnerId] = [wait(), newId(), newId()];
      const program = { slug, source: "", createdAt, ...more };
      await enqueueSubmission(db, { id, learnerId, learnerName: "Guest", ...program });
      await leaseSubmission(db, { workerId: "w", nowMs: 0, untilMs: 1 });
      const verdict = score === 100 ? "passed" : "failed";
      await storeVerdict(db, id, "w", { verdict, score, json: "{}", createdAt });
      await mergeLearners(db, learnerId, "ada");
    },
    async grade() {
      const [{ state, score, language }] = await listGrades(db, id);
      return `${state} ${score} ${language}`;
    },
    note: async () => (await readCohortNotes(db, "ada", slug)).notes[0].sentences.join(" "),
  };
}

Deno.test("a pass in another language gives no score, checkoff or solution, until the rule is lifted", () =>
  withCohort(async ({ db, id, join, change, submit, grade, note }) => {
    const readBenefits = async () => [
      (await listCheckoffStudents(db, id, slug))[0].state === "unmarked",
      await findPassingSubmissionId(db, { cohort_id: id, learner_id: "ada", slug }) !== undefined,
      (await readSolutionAccess(db, { learnerId: "ada", slug })).isOpen,
    ];
    await change({ languages: "python" });
    await submit(100);
    await join();
    await submit(100);
    await submit(40, { language: "python" });
    await change({ languages: "python", name: "Renamed" });

    assert.equal(await grade(), "failed 40 python");
    assert.deepEqual(await readBenefits(), [false, false, false]);
    assert.match(await note(), /2 of your .* is in TypeScript, and the class accepts only Python/);

    await change({ languages: "all" });

    assert.equal(await grade(), "passed 100 typescript");
    assert.deepEqual(await readBenefits(), [true, true, true]);
  }));

Deno.test("submissions from before a rule about languages keep their scores", () =>
  withCohort(async ({ join, change, submit, grade }) => {
    await submit(80);
    await change({ languages: "python" });
    await join();
    await submit(100);

    assert.equal(await grade(), "failed 80 typescript");
  }));

Deno.test("TypeScript counts if the exercise lacked the cohort's language", () =>
  withCohort(async ({ join, change, submit, grade }) => {
    await change({ languages: "python" });
    await join();
    await submit(100, { missingLanguages: ["python"] });

    assert.equal(await grade(), "passed 100 typescript");
  }));

Deno.test("a member's submission before the opening time does not count, unless that time moves before it", () =>
  withCohort(async ({ join, openAfter, submit, grade, note, wait }) => {
    await openAfter(5);
    await submit(40);
    await join();
    await submit(100);
    await openAfter(6);
    wait(7 * HOUR_MS);
    await submit(20);

    assert.equal(await grade(), "failed 40 typescript");
    assert.match(await note(), /One of your .* was submitted before the exercise opened/);

    await openAfter(0);

    assert.equal(await grade(), "passed 100 typescript");
  }));

Deno.test("work keeps its score if its exercise is closed again, also by a new time zone", () =>
  withCohort(async ({ join, openAfter, change, submit, grade, wait }) => {
    await join();
    await openAfter(1);
    wait(HOUR_MS);
    await submit(60);
    await change({ timeZone: "America/New_York" });
    await submit(100);

    assert.equal(await grade(), "failed 60 typescript");

    wait(6 * HOUR_MS);
    await submit(100);
    await openAfter(48);
    await submit(20);

    assert.equal(await grade(), "passed 100 typescript");
  }));
