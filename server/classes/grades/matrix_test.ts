import assert from "node:assert/strict";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import type { Database, StandingTable } from "@/server/db/schema.ts";
import { createCohort, findCohort } from "../cohorts.ts";
import { countMembersByProgress, readCohortRevision } from "./matrix.ts";
import { readMatrixView } from "./read_matrix_view.ts";
import { giveExtension } from "../due_times/extensions.ts";
import { setSection } from "../sections/change_sections.ts";
import { countUnlistedMembers } from "../roster/count_unlisted_members.ts";
import { joinCohort } from "../roster/members.ts";
import { importRoster } from "../roster/roster.ts";
import { confirmClaims } from "@/tests/support/storage/confirm_claims.ts";

const SLUGS = ["gcounter", "lamport"];
const EXTENSION = { slug: "gcounter", days: null, percent: null, due_at: null, reason: "Ill" };

function readView(db: Database, id: string, query: Record<string, string>) {
  const exercises = SLUGS.map((slug) => ({ slug, title: slug }));
  return readMatrixView(db, id, { exercises, params: new URLSearchParams(query) });
}

/**
 * Provides a cohort with three members: one has passed both exercises, one needs help with the first,
 * and one has not begun.
 */
async function inMatrix(
  body: (
    read: (query: Record<string, string>) => Promise<string>,
    db: Database,
    id: string,
  ) => Promise<void>,
): Promise<void> {
  await withDatabase(async (db) => {
    const settings = {
      ...{ name: "A", timeZone: "UTC", lateRule: "mark", latePercent: 10 } as const,
      ...{ hiddenNames: "all", solutionsOpen: "passed" } as const,
    };
    const id = await createCohort(db, settings, { actorId: "t", slugs: SLUGS });
    const { join_code } = (await findCohort(db, id))!;
    for (const name of ["Ada", "bob", "Cyd"]) {
      await insertLearnerIfMissing(db, { id: name, name, createdAt: "2026" });
      await joinCohort(db, join_code, name);
    }
    await db.insertInto("standings").values([
      createStanding(id, "Ada", "gcounter", { state: "passed", score: 100 }),
      createStanding(id, "Ada", "lamport", { state: "passed", score: 90, stalled_attempts: 3 }),
      createStanding(id, "bob", "gcounter", { failing_check: "merge", stalled_attempts: 3 }),
    ]).execute();
    const read = async (query: Record<string, string>) => {
      const { rows, total } = await readView(db, id, query);
      return `${
        rows.map(({ name, totalScore }) => `${name} ${totalScore}`).join(", ")
      } of ${total}`;
    };
    await body(read, db, id);
  });
}

function createStanding(
  cohortId: string,
  learnerId: string,
  slug: string,
  fields: Partial<StandingTable>,
): StandingTable {
  return {
    cohort_id: cohortId,
    learner_id: learnerId,
    slug,
    state: "failed",
    score: 30,
    is_late: 0,
    counted_at: "2026-01-02",
    attempts: 3,
    first_at: "2026-01-01",
    last_at: "2026-01-02",
    passed_at: null,
    attempts_to_pass: null,
    failing_check: null,
    failing_run: 0,
    stalled_attempts: 0,
    override_id: null,
    updated_at: "2026-01-02",
    ...fields,
  };
}

Deno.test("the matrix sorts by any column, with learners who never started last", () =>
  inMatrix(async (read) => {
    assert.equal(await read({}), "Ada 190, bob 30, Cyd 0 of 3");
    assert.equal(await read({ sort: "points" }), "Cyd 0, bob 30, Ada 190 of 3");
    for (const sort of ["points", "passed", "attempts", "activity", "gcounter", "lamport"]) {
      const rows = await read({ sort, order: "desc" });
      assert.equal(rows, "Ada 190, bob 30, Cyd 0 of 3", sort);
    }
    assert.equal(await read({ page: "2" }), await read({}));
  }));

Deno.test("the matrix sorts by the sum of the scores", () =>
  inMatrix(async (_, db, id) => {
    await db.insertInto("standings").values([
      createStanding(id, "Cyd", "lamport", { score: 20 }),
    ]).execute();

    const { rows } = await readView(db, id, { sort: "points" });

    const totals = rows.map(({ name, totalScore }) => [name, totalScore]);
    assert.deepEqual(totals, [["Cyd", 20], ["bob", 30], ["Ada", 190]]);
  }));

Deno.test("the matrix filters by name and by progress", () =>
  inMatrix(async (read) => {
    assert.equal(await read({ q: "B" }), "bob 30 of 1");
    assert.equal(await read({ exercise: "gcounter", mistake: "gone" }), " of 0");
    assert.equal(await read({ progress: "passed" }), "Ada 190 of 1");
    assert.equal(await read({ progress: "stuck", exercise: "gcounter" }), "bob 30 of 1");
    assert.equal(await read({ progress: "stuck", exercise: "lamport" }), " of 0");
    assert.equal(await read({ progress: "working" }), " of 0");
    assert.equal(await read({ progress: "not begun" }), "bob 30, Cyd 0 of 2");
    assert.equal(await read({ progress: "not begun", exercise: "gcounter" }), "Cyd 0 of 1");
  }));

Deno.test("the matrix shows and finds members by their name on the roster, and by their own", () =>
  inMatrix(async (read, db, id) => {
    await importRoster(db, id, [{ name: "Jörg Weiß", email: null }], "t");
    await db.updateTable("roster").set({ learner_id: "bob" }).execute();

    assert.equal(await read({}), "Ada 190, Cyd 0, Jörg Weiß 30 of 3");
    for (const name of ["weiss", "WEISS", "Weiß", "bob"]) {
      assert.equal(await read({ q: name }), "Jörg Weiß 30 of 1", name);
    }
  }));

Deno.test("the matrix sorts and finds names the same way in both databases", () =>
  inMatrix(async (read, db, id) => {
    const entries = [["Ada", "Émile Zola"], ["bob", "emil Ångström"], ["Cyd", "Eve Bach"]];
    await db.insertInto("roster").values(entries.map(([learner_id, name], index) => (
      {
        id: learner_id,
        cohort_id: id,
        learner_id,
        name,
        student_number: `0070${index}`,
        added_at: "",
      }
    ))).execute();

    assert.equal(await read({}), "emil Ångström 30, Émile Zola 190, Eve Bach 0 of 3");
    assert.equal(
      await read({ sort: "last_name" }),
      "emil Ångström 30, Eve Bach 0, Émile Zola 190 of 3",
    );
    assert.equal(await read({ q: "angstrom EMIL" }), "emil Ångström 30 of 1");
    assert.equal(await read({ q: "0702" }), "Eve Bach 0 of 1");
  }));

Deno.test("the matrix lists those who are behind, the most recent first", () =>
  inMatrix(async (read, db, id) => {
    await db.updateTable("cohort_exercises").set({ due_at: "2026-01-05T00:00:00.000Z" }).execute();
    await giveExtension(db, id, { ...EXTENSION, days: 3, learnerIds: ["Cyd"] }, { actorId: "t" });

    assert.equal(await read({ progress: "behind" }), "Cyd 0, bob 30 of 2");
    assert.equal(await read({ progress: "behind", exercise: "lamport" }), "bob 30, Cyd 0 of 2");
    assert.equal(await read({ progress: "working" }), " of 0");
    const { rows } = await readView(db, id, { progress: "extended" });
    assert.deepEqual(rows.map((row) => row.ownDueTexts), [{ gcounter: "8 Jan, 00:00" }]);
  }));

Deno.test("work that was not begun is missed once it has closed for that member", () =>
  inMatrix(async (_, db, id) => {
    const readMissed = async () => (await readView(db, id, {})).rows.map(({ missed }) => missed);
    await db.updateTable("cohort_exercises").set({ due_at: "2026-01-05T00:00:00.000Z" }).execute();
    const extension = { ...EXTENSION, due_at: "2999-01-01T00:00:00.000Z", learnerIds: ["Cyd"] };
    await giveExtension(db, id, extension, { actorId: "t" });

    assert.deepEqual(await readMissed(), [[], [], []]);
    await db.updateTable("cohorts").set({ late_days_max: 1 }).execute();
    assert.deepEqual(await readMissed(), [[], ["lamport"], ["lamport"]]);
  }));

Deno.test("members count as not on the roster only if the cohort has more than a stray entry", () =>
  inMatrix(async (read, db, id) => {
    await importRoster(db, id, [{ name: "Jörg Weiß", email: null }], "t");
    assert.equal(await countUnlistedMembers(db, id), 3);
    await db.updateTable("roster").set({ learner_id: "bob" }).execute();
    assert.equal(await countUnlistedMembers(db, id), 0);
    await importRoster(db, id, [{ name: "Ada", email: null }], "t");
    await confirmClaims(db, id);
    assert.equal(await countUnlistedMembers(db, id), 1);
    assert.equal(await read({ progress: "not on roster" }), "Cyd 0 of 1");
  }));

Deno.test("an excuse counts in no state, total or column, and changes the revision", () =>
  inMatrix(async (read, db, id) => {
    const before = await readCohortRevision(db, id);
    const learnerIds = ["Ada", "bob", "Cyd"];
    await giveExtension(db, id, { ...EXTENSION, is_excuse: 1, learnerIds }, { actorId: "t" });

    for (const progress of ["passed", "not passed", "not begun", "stuck"]) {
      assert.equal(await read({ progress, exercise: "gcounter" }), " of 0", progress);
    }
    assert.equal(await read({ progress: "excused" }), "Ada 90, bob 0, Cyd 0 of 3");
    const { rows, exercises, revision } = await readView(db, id, {});
    assert.deepEqual([rows[0].totalScore, exercises[0].passed], [90, 0]);
    assert.notEqual(revision, before);
  }));

Deno.test("the matrix follows the roster and sections", () =>
  inMatrix(async (read, db, id) => {
    const revisions = new Set([await readCohortRevision(db, id)]);
    await importRoster(db, id, [{ name: "Dan", email: null, section: "A" }], "t");
    revisions.add(await readCohortRevision(db, id));
    await setSection(db, id, { personIds: ["Cyd"], section: "A" }, { actorId: "t" });

    assert.equal(await read({ section: "A" }), "Cyd 0, Dan 0 of 2");
    assert.equal(await read({ section: "A", progress: "not begun" }), "Cyd 0 of 1");
    assert.equal(await read({ progress: "not joined" }), "Dan 0 of 1");
    const { total, exercises, revision } = await readView(db, id, { section: "A" });
    assert.deepEqual([total, exercises[0].passed, exercises[0].stuck], [2, 0, 0]);
    assert.equal(revisions.add(revision).size, 3);
  }));

Deno.test("countMembersByProgress() counts learners who have passed, and learners who need help", () =>
  inMatrix(async (_, db, id) => {
    const counts = await countMembersByProgress(db, id);

    assert.deepEqual(counts.get("gcounter"), { begun: 2, passed: 1, stuck: 1 });
    assert.deepEqual(counts.get("lamport"), { begun: 1, passed: 1, stuck: 0 });
  }));
