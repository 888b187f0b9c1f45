import assert from "node:assert/strict";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { listAudit, recordAudit, recordAudits } from "./audit.ts";
import { hasStoredNames } from "./stored_names.ts";

Deno.test("the log shows the names in an account's entries only while it exists", () =>
  withDatabase(async (db) => {
    await insertLearnerIfMissing(db, { id: "bob", name: "Bob", createdAt: "2026" });
    for (const subject of ["bob", "deleted"]) {
      await recordAudits(db, [
        { actorId: "eve", subject, action: "account.merge", detail: { merged: "B", account: "a" } },
        { actorId: "eve", subject, action: "token.revoke", detail: { name: "B", reason: "Lost" } },
      ]);
    }

    const details = (await listAudit(db, { limit: 4 })).map(({ detail }) => detail).toReversed();

    assert.deepEqual(details, [
      ...[{ merged: "B", account: "a" }, { name: "B", reason: "Lost" }],
      ...[{ account: "a" }, { reason: "Lost" }],
    ]);
  }));

Deno.test("hasStoredNames() tells an earlier release's entries from those with ids", () =>
  withDatabase(async (db) => {
    const entry = { actorId: "eve", subject: "class", action: "roster.merge" } as const;
    await recordAudit(db, { ...entry, detail: { entry: "1", merged: "2", reason: '"name":' } });
    assert.equal(await hasStoredNames(db), false);

    await recordAudit(db, { ...entry, detail: { name: "Mira", merged: "M." } });
    assert.equal(await hasStoredNames(db), true);
  }));
