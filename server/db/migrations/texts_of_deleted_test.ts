import assert from "node:assert/strict";
import type { Kysely } from "kysely";
import { type AuditEntry, listAudit, recordAudits } from "@/server/audit/audit.ts";
import { createCohort } from "@/server/classes/cohorts.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { up } from "./0063_texts_of_deleted.ts";

/**
 * Entries as earlier releases wrote them. Mira has deleted her account. Bob has deleted his data as
 * a guest, and then used the same cookie again. Cy has never joined.
 */
const ENTRIES: [AuditEntry["action"], subject: string, AuditEntry["detail"]][] = [
  ["extension.give", "phone", { days: 2, reason: "Mira is ill" }],
  ["account.merge", "gone", { account: "phone", merged: "Mira" }],
  ["token.make", "gone", { name: "Mira's laptop" }],
  ["verdict.change", "program", { to: "passed", reason: "For Mira" }],
  ["roster.change", "class", { name: "Mira", email: "mira@uni.example" }],
  ["account.delete", "gone", {}],
  ["extension.give", "bob", { reason: "Bob is ill" }],
  ["roster.remove", "class", { name: "Bob" }],
  ["roster.remove", "class", { name: "Cy", email: "cy@uni.example" }],
  ["account.delete", "bob", {}],
];

const SETTINGS = {
  ...{ name: "Autumn", timeZone: "UTC", lateRule: "mark", latePercent: 0 } as const,
  ...{ hiddenNames: "failed", solutionsOpen: "passed" } as const,
};

Deno.test("the upgrade erases the log's texts about deleted people, and no others", () =>
  withDatabase(async (db) => {
    await insertLearnerIfMissing(db, { id: "bob", name: "Bob", createdAt: "2026" });
    await recordAudits(
      db,
      ENTRIES.map(([action, subject, detail]) => ({ actorId: "eve", action, subject, detail })),
    );

    await up(db as unknown as Kysely<never>);

    const details = (await listAudit(db, { limit: 20 })).map(({ detail }) => detail).toReversed();
    assert.deepEqual(details, [
      ...[{ days: 2 }, { account: "phone" }, {}, { to: "passed" }, {}, {}],
      ...[{ reason: "Bob is ill" }, { name: "Bob" }, { name: "Cy", email: "cy@uni.example" }, {}],
    ]);
  }));

Deno.test("the upgrade deletes the messages whose recipients are gone, but no imported ones", () =>
  withDatabase(async (db) => {
    const cohort_id = await createCohort(db, SETTINGS, { actorId: "eve", slugs: [] });
    await db.insertInto("imported_authors").values({ id: "ivy", cohort_id, name: "Ivy" }).execute();
    for (const id of ["eve", "imported", "ivy"]) {
      const message = { id, cohort_id, title: "", text: "", author_id: id, created_at: "2026" };
      await db.insertInto("announcements").values({ ...message, audience: "chosen" }).execute();
    }
    await recordAudits(db, [{ actorId: "gone", action: "account.delete", subject: "gone" }]);

    await up(db as unknown as Kysely<never>);

    const kept = await db.selectFrom("announcements").select("id").orderBy("id").execute();
    assert.deepEqual(kept.map(({ id }) => id), ["imported", "ivy"]);
  }));
