import assert from "node:assert/strict";
import type { Kysely } from "kysely";
import { listAudit, recordAudits } from "@/server/audit/audit.ts";
import { importRoster, listRoster } from "@/server/classes/roster/roster.ts";
import { joinClass } from "@/tests/support/storage/join_class.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { removeNamesFromAudit } from "./0039_deleted_learners.ts";

Deno.test("the migration takes names out of old audit entries, and keeps the other details", () =>
  withDatabase(async (db) => {
    const cohort = await joinClass(db, "bob", { slug: "sets", solutionsOpen: "due", dueAt: null });
    const person = { name: "Mira", email: "mira@uni.example", studentNumber: "7" };
    await importRoster(db, cohort, [person], "eve");
    const [{ id: entry }] = await listRoster(db, cohort);
    const byEve = { actorId: "eve", subject: cohort };
    await recordAudits(db, [
      { ...byEve, action: "roster.change", detail: person },
      { ...byEve, action: "roster.merge", detail: { ...person, name: "M.", merged: "Mira" } },
      { ...byEve, action: "account.merge", detail: { cohort, merged: "Mira", account: "old" } },
      { ...byEve, action: "token.revoke", detail: { name: "Mira's laptop", reason: "Lost" } },
      { ...byEve, action: "token.revoke", subject: "bob", detail: { name: "laptop" } },
    ]);

    await removeNamesFromAudit(db as unknown as Kysely<never>);

    const details = (await listAudit(db, { limit: 5 })).map(({ detail }) => detail).toReversed();
    assert.deepEqual(details, [{ entry }, {}, { cohort, account: "old" }, { reason: "Lost" }, {
      name: "laptop",
    }]);
  }));
