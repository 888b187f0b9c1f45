import assert from "node:assert/strict";
import { listDrafts } from "@/server/submissions/drafts.ts";
import { insertLearnerIfMissing, promoteToAccount } from "@/server/learners/learners.ts";
import { dissolveLearner, MERGED_TABLES, mergeLearners } from "./merge_learners.ts";
import { openDatabase } from "@/server/db/open_database.ts";
import { createTestStorage } from "@/tests/support/storage/test_storage.ts";
import { enqueueSubmission } from "@/server/submissions/queue/queue.ts";
import type { Database } from "@/server/db/schema.ts";

const AT = "2026-11-25T00:00:00.000Z";

async function inDatabase(body: (db: Database) => Promise<void>): Promise<void> {
  const scratch = await createTestStorage();
  const db = await openDatabase(scratch.dataDir, scratch.url);
  try {
    for (const id of ["ada", "cookie"]) {
      await insertLearnerIfMissing(db, { id, name: id, createdAt: AT });
    }
    await promoteToAccount(db, "ada", { since: AT });
    await body(db);
  } finally {
    await db.destroy();
    await scratch.remove();
  }
}

async function createDraft(db: Database, learnerId: string, source: string, minute: number) {
  const updated_at = `2026-11-25T00:0${minute}:00.000Z`;
  await db.insertInto("drafts")
    .values({ learner_id: learnerId, slug: "gcounter", source, version: minute, updated_at })
    .execute();
}

Deno.test("mergeLearners() handles every table with learners' rows", () =>
  inDatabase(async (db) => {
    const tables = await db.introspection.getTables();
    const learnerTables = tables.filter(({ columns }) =>
      columns.some(({ name }) => name === "learner_id")
    );

    const names = learnerTables.map(({ name }) => name).sort();

    assert.deepEqual([...MERGED_TABLES].sort(), names);
  }));

Deno.test("mergeLearners() moves submissions to the account and deletes the anonymous learner", () =>
  inDatabase(async (db) => {
    for (const [id, learnerId] of [["s1", "ada"], ["s2", "cookie"]]) {
      const commonFields = { learnerName: "x", slug: "gcounter", source: "a", createdAt: AT };
      await enqueueSubmission(db, { id, learnerId, ...commonFields });
    }

    await mergeLearners(db, "cookie", "ada");

    const rows = await db.selectFrom("submissions").select(["id", "learner_id"]).orderBy("id")
      .execute();
    assert.deepEqual(rows.map((row) => `${row.id} ${row.learner_id}`), ["s1 ada", "s2 ada"]);
    const learners = await db.selectFrom("learners").select("id").execute();
    assert.deepEqual(learners.map(({ id }) => id), ["ada"]);
  }));

const listTexts = async (db: Database) =>
  (await listDrafts(db, "ada"))
    .map(({ draft, summary }) => [summary.version, ...draft.versions.map(({ text }) => text)]);

Deno.test("mergeLearners() keeps both drafts, and opens the account's even if it is older", () =>
  inDatabase(async (db) => {
    await createDraft(db, "ada", "older", 1);
    await createDraft(db, "cookie", "newer", 4);

    await mergeLearners(db, "cookie", "ada");

    assert.deepEqual(await listTexts(db), [[5, "older", "newer"]]);
  }));

Deno.test("dissolveLearner() keeps both drafts of one person, and opens the newer", async () => {
  for (const [newerId, olderId] of [["ada", "cookie"], ["cookie", "ada"]]) {
    await inDatabase(async (db) => {
      await createDraft(db, newerId, "newer", 3);
      await createDraft(db, olderId, "older", 2);

      await dissolveLearner(db, "cookie", "ada");

      assert.deepEqual(await listTexts(db), [[4, "newer", "older"]]);
    });
  }
});

Deno.test("mergeLearners() does not change accounts, and ignores unknown learners", () =>
  inDatabase(async (db) => {
    await createDraft(db, "cookie", "a", 1);
    await promoteToAccount(db, "cookie", { since: AT });

    await mergeLearners(db, "cookie", "ada");
    await mergeLearners(db, "nobody", "ada");
    await mergeLearners(db, "ada", "ada");

    const drafts = await db.selectFrom("drafts").select("learner_id").execute();
    assert.deepEqual(drafts.map(({ learner_id }) => learner_id), ["cookie"]);
  }));

Deno.test("mergeLearners() moves memberships and other rows, and drops tokens and duplicates", () =>
  inDatabase(async (db) => {
    const cohort = {
      id: "c",
      name: "C",
      time_zone: "UTC",
      join_code: "x",
      created_at: AT,
      ...{ archived_at: null, late_rule: "mark", late_percent: 0 } as const,
      ...{ hidden_names: "all", solutions_open: "never" } as const,
    };
    await db.insertInto("cohorts").values([cohort, { ...cohort, id: "d", join_code: "y" }])
      .execute();
    const member = (cohort_id: string, learner_id: string) => ({
      cohort_id,
      learner_id,
      joined_at: AT,
    });
    await db.insertInto("memberships")
      .values([member("c", "ada"), member("c", "cookie"), member("d", "cookie")]).execute();
    const token = (hash: string, learner_id: string, name: string) => ({
      hash,
      learner_id,
      name,
      created_at: AT,
      used_at: null,
    });
    await db.insertInto("tokens")
      .values([token("1", "ada", "a"), token("2", "cookie", "a"), token("3", "cookie", "b")])
      .execute();

    await mergeLearners(db, "cookie", "ada");

    const members = await db.selectFrom("memberships").selectAll().orderBy("cohort_id").execute();
    const tokens = await db.selectFrom("tokens").selectAll().orderBy("hash").execute();
    assert.deepEqual(members.map((row) => [row.cohort_id, row.learner_id]), [
      ["c", "ada"],
      ["d", "ada"],
    ]);
    assert.deepEqual(tokens.map((row) => [row.hash, row.learner_id]), [["1", "ada"]]);
  }));

Deno.test("mergeLearners() joins only drafts in the same language", () =>
  inDatabase(async (db) => {
    await createDraft(db, "ada", "account's Python", 1);
    await createDraft(db, "cookie", "newer Python", 2);
    await db.updateTable("drafts").set({ language: "python" }).execute();
    await createDraft(db, "ada", "newest TypeScript", 3);

    await mergeLearners(db, "cookie", "ada");

    assert.deepEqual(await listTexts(db), [
      [3, "newest TypeScript"],
      [3, "account's Python", "newer Python"],
    ]);
  }));
