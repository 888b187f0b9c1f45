import assert from "node:assert/strict";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { listSources, readSource } from "@/tools/sources/list_sources.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { listAudit, recordAudit, recordAudits } from "./audit.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";

/** Earlier than the clock of any machine. */
const CREATED_AT = "2000-01-01T00:00:00.000Z";

Deno.test("recordAudit() stores the actor, the action, its subject and the previous value", () =>
  withDatabase(async (db) => {
    await insertLearnerIfMissing(db, { id: "ada", name: "Ada", createdAt: CREATED_AT });
    const detail = { from: "failed, 60", to: "passed, 100", reason: "The check was too strict" };

    await recordAudit(db, { actorId: "ada", action: "grade.override", subject: "s1", detail });

    const [line] = await listAudit(db, { limit: 10 });
    assert.equal(line.actorName, "Ada");
    assert.equal(line.action, "grade.override");
    assert.equal(line.subject, "s1");
    assert.deepEqual(line.detail, detail);
    assert.ok(Date.parse(line.createdAt) > Date.parse(CREATED_AT));
  }));

Deno.test("recordAudit() is rolled back together with the action", () =>
  withDatabase(async (db) => {
    const failingChange = inTransaction(db, async (transaction) => {
      await recordAudit(transaction, { actorId: "ada", action: "role.change", subject: "bob" });
      throw new Error("the deed fails");
    });

    await assert.rejects(failingChange, /the deed fails/);
    assert.deepEqual(await listAudit(db, { limit: 10 }), []);
  }));

Deno.test("listAudit() filters by action, person and time, and returns pages", () =>
  withDatabase(async (db) => {
    await insertLearnerIfMissing(db, { id: "ada", name: "Ada Lovelace", createdAt: CREATED_AT });
    await recordAudits(db, [
      { actorId: "ada", action: "role.change", subject: "bob" },
      { actorId: "eve", action: "cohort.create", subject: "c1" },
      { actorId: "eve", action: "role.change", subject: "ada" },
    ]);
    const find = async (filter: Partial<Parameters<typeof listAudit>[1]>) =>
      (await listAudit(db, { limit: 10, ...filter })).map(({ subject }) => subject).sort();

    assert.deepEqual(await find({ action: "role.change" }), ["ada", "bob"]);
    assert.deepEqual(await find({ person: "LOVE" }), ["ada", "bob"]);
    assert.deepEqual(await find({ person: "bob" }), ["bob"]);
    assert.deepEqual(await find({ person: "nobody" }), []);
    assert.deepEqual(await find({ until: CREATED_AT }), []);
    assert.equal((await find({ since: CREATED_AT })).length, 3);
    const allEntries = await listAudit(db, { limit: 10 });
    const olderEntries = await listAudit(db, { limit: 10, before: allEntries[0].id });
    assert.deepEqual(olderEntries, allEntries.slice(1));
  }));

Deno.test("recordAudits() stores more entries than fit into one statement", () =>
  withDatabase(async (db) => {
    const entry = { actorId: "ada", action: "verdict.change", subject: "s" } as const;

    await recordAudits(db, Array.from({ length: 1_201 }, () => entry));

    assert.equal((await listAudit(db, { limit: 2_000 })).length, 1_201);
  }));

Deno.test("only the erasure of texts changes entries of the audit log", async () => {
  const changing = /(?:updateTable|deleteFrom)\(\s*["'`]audit\b/;
  const complaints: string[] = [];

  for (const path of await listSources()) {
    if (changing.test(await readSource(path))) complaints.push(path);
  }

  assert.deepEqual(complaints, ["server/db/erase_texts.ts"]);
});
