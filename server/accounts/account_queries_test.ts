import assert from "node:assert/strict";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import type { Database } from "@/server/db/schema.ts";
import type { Role } from "../roles.ts";
import { insertLearnerIfMissing, promoteToAccount } from "@/server/learners/learners.ts";
import { changeRole, listAccounts } from "./account_queries.ts";

const AT = "2026-11-25T00:00:00.000Z";

async function createAccount(db: Database, id: string, role: Role): Promise<void> {
  await insertLearnerIfMissing(db, { id, name: `Name of ${id}`, createdAt: AT });
  await promoteToAccount(db, id, { since: AT, role });
  const row = { learner_id: id, email: `${id}@example.org`, hash: "", changed_at: AT };
  await db.insertInto("passwords").values(row).execute();
}

Deno.test("listAccounts() sorts by role, owners first, and searches names and addresses", () =>
  withDatabase(async (db) => {
    await createAccount(db, "ada", "learner");
    await createAccount(db, "bob", "assistant");
    await createAccount(db, "zoe", "owner");
    await insertLearnerIfMissing(db, { id: "cookie", name: "Name of cookie", createdAt: AT });
    const ids = async (text: string, limit = 9) =>
      (await listAccounts(db, { text, limit })).map(({ id }) => id);

    assert.deepEqual(await ids(""), ["zoe", "bob", "ada"]);
    assert.deepEqual(await ids(" NAME OF B "), ["bob"]);
    assert.deepEqual(await ids("zoe@EXAMPLE"), ["zoe"]);
    assert.deepEqual(await ids("nobody"), []);
    await db.updateTable("learners").set({ name: "Élodie Ömer" }).where("id", "=", "ada").execute();
    assert.deepEqual(await ids("éLO"), ["ada"]);
    assert.deepEqual(await ids("ÖMER"), ["ada"]);
    assert.deepEqual(await ids("", 1), ["zoe"]);
  }));

Deno.test("changeRole() changes a role once, and rejects people whose role it cannot change", () =>
  withDatabase(async (db) => {
    await createAccount(db, "ada", "learner");
    await createAccount(db, "zoe", "owner");
    const give = (learnerId: string, role: Role) =>
      changeRole(db, { learnerId, role, actorId: "zoe" });

    assert.equal(await give("ada", "owner"), undefined);
    assert.equal(await give("ada", "owner"), undefined);
    assert.equal(await give("zoe", "learner"), undefined);
    assert.equal(await give("ada", "learner"), "last owner");
    assert.equal(await give("nobody", "owner"), "unknown");
    const audit = await db.selectFrom("audit").select("subject").orderBy("id").execute();
    assert.deepEqual(audit.map(({ subject }) => subject).sort(), ["ada", "zoe"]);
  }));
