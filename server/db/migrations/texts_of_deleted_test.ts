import assert from "node:assert/strict";
import type { Kysely } from "kysely";
import { type AuditEntry, listAudit, recordAudits } from "@/server/audit/audit.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { up } from "./0063_texts_of_deleted.ts";

/** Entries as earlier releases wrote them. Mira has deleted her account, and Bob has not. */
const ENTRIES: [AuditEntry["action"], subject: string, AuditEntry["detail"]][] = [
  ["extension.give", "phone", { days: 2, reason: "Mira is ill" }],
  ["account.merge", "gone", { account: "phone", merged: "Mira" }],
  ["token.make", "gone", { name: "Mira's laptop" }],
  ["verdict.change", "program", { to: "passed", reason: "For Mira" }],
  ["roster.change", "class", { name: "Mira", email: "mira@uni.example" }],
  ["account.delete", "gone", {}],
  ["extension.give", "bob", { reason: "Bob is ill" }],
  ["roster.remove", "class", { name: "Bob" }],
];

Deno.test("the upgrade erases the log's texts about deleted people, and no others", () =>
  withDatabase(async (db) => {
    await insertLearnerIfMissing(db, { id: "bob", name: "Bob", createdAt: "2026" });
    await recordAudits(
      db,
      ENTRIES.map(([action, subject, detail]) => ({ actorId: "eve", action, subject, detail })),
    );

    await up(db as unknown as Kysely<never>);

    const details = (await listAudit(db, { limit: 9 })).map(({ detail }) => detail).toReversed();
    assert.deepEqual(details, [
      ...[{ days: 2 }, { account: "phone" }, {}, { to: "passed" }, {}, {}],
      ...[{ reason: "Bob is ill" }, { name: "Bob" }],
    ]);
  }));
