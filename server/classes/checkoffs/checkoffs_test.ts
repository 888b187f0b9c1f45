import assert from "node:assert/strict";
import { parse } from "csv-parse/sync";
import { deleteLearner, readLearnerRecord } from "@/server/accounts/learner_record.ts";
import { dissolveLearner } from "@/server/accounts/merge_learners.ts";
import { listAudit } from "@/server/audit/audit.ts";
import type { Database } from "@/server/db/schema.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import {
  enqueueSubmission,
  leaseSubmission,
  storeVerdict,
} from "@/server/submissions/queue/queue.ts";
import { joinClass } from "@/tests/support/storage/join_class.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { readCohortNotes } from "../cohort_notes.ts";
import { findCohort } from "../cohorts.ts";
import { listGrades } from "../grades/grades.ts";
import { setManualGrade } from "../grades/manual_grades.ts";
import { joinCohort } from "../roster/members.ts";
import { removeMember } from "@/tests/support/storage/remove_member.ts";
import { importRoster } from "../roster/roster.ts";
import { findPassingSubmissionId, listCheckoffs, markCheckoff } from "./checkoffs.ts";
import { listCheckoffStudents, writeCheckoffsCsv } from "./students.ts";
import { confirmClaims } from "@/tests/support/storage/confirm_claims.ts";
import { readmit } from "../roster/removals.ts";

const slug = "sets";
const AT = "2026-11-25T10:00:00.000Z";
const EXERCISE = { slug, solutionsOpen: "never", dueAt: null } as const;
const BY_TOM = { mark: "come back", note: "Reread line 7.", author_id: "tom" } as const;
const BY_EVE = { mark: "explained", note: "", author_id: "eve" } as const;

/** Creates a cohort with the members Ada and Bob, and returns the keys of their checkoffs. */
async function makeCohort(db: Database) {
  const cohort_id = await joinClass(db, "ada", EXERCISE);
  const code = (await findCohort(db, cohort_id))!.join_code;
  for (const id of ["bob", "tom", "eve"]) {
    await insertLearnerIfMissing(db, { id, name: id, createdAt: AT });
  }
  await joinCohort(db, code, "bob");
  const [ada, bob] = ["ada", "bob"].map((learner_id) => ({ cohort_id, learner_id, slug }));
  return { cohortId: cohort_id, code, ada, bob };
}

async function submit(db: Database, id: string, verdict: "passed" | "failed"): Promise<void> {
  const author = { learnerId: "ada", learnerName: "ada" };
  await enqueueSubmission(db, { id, ...author, slug, source: "", createdAt: AT });
  await leaseSubmission(db, { workerId: "w", nowMs: 0, untilMs: 1 });
  await storeVerdict(db, id, "w", { verdict, score: 100, json: "{}", createdAt: AT });
}

async function listMarks(db: Database, cohortId: string) {
  return (await listCheckoffStudents(db, cohortId, slug)).map((
    { id, checkoff },
  ) => [id, checkoff?.mark]);
}

Deno.test("a new mark replaces the old one, is logged without its note, and changes no score", () =>
  withDatabase(async (db) => {
    const { cohortId, ada } = await makeCohort(db);
    await submit(db, "s1", "passed");
    const grades = await listGrades(db, cohortId);

    assert.ok(await markCheckoff(db, { ...ada, ...BY_TOM }, ""));
    const [first] = await listCheckoffs(db, ada);
    assert.ok(await markCheckoff(db, { ...ada, ...BY_EVE }, first.id));

    assert.deepEqual(await listMarks(db, cohortId), [["ada", "explained"], ["bob", undefined]]);
    assert.deepEqual((await listCheckoffs(db, ada)).map(({ author }) => author), ["eve", "tom"]);
    assert.deepEqual(await listGrades(db, cohortId), grades);
    const log = await listAudit(db, { action: "checkoff.mark", limit: 9 });
    const about = { cohort: cohortId, exercise: slug };
    assert.deepEqual(log.map(({ actorId, subject, detail }) => [actorId, subject, detail]), [
      ["eve", "ada", { ...about, from: "come back", to: "explained" }],
      ["tom", "ada", { ...about, from: null, to: "come back" }],
    ]);
  }));

Deno.test("of two marks at once, one is stored and the other refused, unless they are the same", () =>
  withDatabase(async (db) => {
    const { ada, bob } = await makeCohort(db);

    const [different, same] = await Promise.all([
      Promise.all([BY_TOM, BY_EVE].map((mark) => markCheckoff(db, { ...ada, ...mark }, ""))),
      Promise.all([BY_TOM, BY_TOM].map((mark) => markCheckoff(db, { ...bob, ...mark }, ""))),
    ]);

    assert.deepEqual([different.toSorted(), same], [[false, true], [true, true]]);
    for (const key of [ada, bob]) assert.equal((await listCheckoffs(db, key)).length, 1);
  }));

Deno.test("a checkoff is about the newest passing program, and a grade by hand is none", () =>
  withDatabase(async (db) => {
    const { cohortId, ada, bob } = await makeCohort(db);
    await submit(db, "s1", "passed");
    await submit(db, "s2", "passed");
    await submit(db, "s3", "failed");
    const grade = { state: "passed", score: 80, reason: "Ill", actorId: "eve" } as const;
    await setManualGrade(db, { cohortId, learnerId: "bob", slug }, grade);

    assert.equal(await findPassingSubmissionId(db, ada), "s2");
    assert.equal(await findPassingSubmissionId(db, bob), undefined);
    const students = await listCheckoffStudents(db, cohortId, slug);
    assert.deepEqual(students.map(({ state }) => state), ["unmarked", undefined]);
  }));

Deno.test("a mark holds in one cohort, rests while its learner is out, and outlasts their account", () =>
  withDatabase(async (db) => {
    const { cohortId, ada } = await makeCohort(db);
    await markCheckoff(db, { ...ada, ...BY_TOM }, "");
    assert.deepEqual(await listMarks(db, await joinClass(db, "ada", EXERCISE)), [[
      "ada",
      undefined,
    ]]);

    await removeMember(db, { cohortId, learnerId: "ada" }, "eve");
    assert.deepEqual(await listMarks(db, cohortId), [["bob", undefined]]);
    assert.deepEqual((await readCohortNotes(db, "ada", slug)).notes, []);
    assert.equal((await readLearnerRecord(db, "ada")).checkoffs[0].note, BY_TOM.note);

    await readmit(db, { cohortId, learnerId: "ada" }, "eve");
    await deleteLearner(db, "tom");
    assert.deepEqual((await readCohortNotes(db, "ada", slug)).notes, [
      {
        cohort: "Autumn",
        sentences: [],
        checkoff: {
          title: "Staff marked your checkoff “Come back”.",
          note: BY_TOM.note,
          asksToComeBack: true,
        },
      },
    ]);

    await deleteLearner(db, "ada");
    const marks = (await listMarks(db, cohortId)).map(([, mark]) => mark);
    assert.deepEqual(marks, ["come back", undefined]);
  }));

Deno.test("merged accounts keep all marks, and the newest counts", () =>
  withDatabase(async (db) => {
    const { cohortId, ada, bob } = await makeCohort(db);
    await markCheckoff(db, { ...bob, ...BY_TOM }, "");
    await markCheckoff(db, { ...ada, ...BY_EVE }, "");

    await dissolveLearner(db, "ada", "bob");

    assert.deepEqual(await listMarks(db, cohortId), [["bob", "explained"]]);
    assert.equal((await listCheckoffs(db, bob)).length, 2);
  }));

Deno.test("the CSV has a row for each mark that counts, and no formula", () =>
  withDatabase(async (db) => {
    const { cohortId, ada } = await makeCohort(db);
    await importRoster(
      db,
      cohortId,
      [{ name: "Ada", email: "a@example.org", studentNumber: "7" }],
      "eve",
    );
    await confirmClaims(db, cohortId);
    await markCheckoff(db, { ...ada, ...BY_TOM }, "");
    const [first] = await listCheckoffs(db, ada);
    await markCheckoff(db, { ...ada, ...BY_EVE, note: '=1+1;=2, "ok"\n@x' }, first.id);

    const text = (await Array.fromAsync(writeCheckoffsCsv(db, cohortId, [slug, "other"]))).join("");

    assert.deepEqual(parse(text, { bom: true, columns: true }), [{
      ...{ learner: "ada", name: "ada", exercise: slug, mark: "explained" },
      note: `'=1+1;'=2, "ok"\n'@x`,
      "marked by": "eve",
      "marked at": (await listCheckoffs(db, ada))[0].created_at,
      ...{
        "name on the roster": "Ada",
        email: "a@example.org",
        "student number": "7",
        section: "",
      },
    }]);
  }));
