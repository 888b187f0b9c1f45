import assert from "node:assert/strict";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { type AuditEntry, listAudit, recordAudits } from "./audit.ts";

const READABLE: readonly AuditEntry[] = [
  { actorId: "max", action: "cohort.change", subject: "mine" },
  { actorId: "max", action: "cohort.exercise", subject: "mine/paxos" },
  { actorId: "max", action: "grade.override", subject: "ada", detail: { cohort: "mine" } },
  { actorId: "eve", action: "token.revoke", subject: "ada" },
];
const FOREIGN: readonly AuditEntry[] = [
  { actorId: "eve", action: "cohort.change", subject: "other" },
  { actorId: "max", action: "token.revoke", subject: "ada" },
  { actorId: "max", action: "reset.make", subject: "stranger" },
  {
    actorId: "max",
    action: "grade.override",
    subject: "ada",
    detail: { cohort: "other", reason: '"cohort":"mine"' },
  },
];

Deno.test("an instructor reads the entries of their cohorts, whatever a reason says", () =>
  withDatabase(async (db) => {
    await recordAudits(db, [...READABLE, ...FOREIGN]);
    const read = async (cohortIds: string[]) =>
      (await listAudit(db, { reader: { id: "eve", cohortIds }, limit: 99 })).toReversed()
        .map(({ actorId, action, subject }) => ({ actorId, action, subject }));

    assert.deepEqual(await read(["mine"]), READABLE.map(({ detail: _, ...entry }) => entry));
    assert.deepEqual(await read([]), READABLE.slice(-1));
  }));
