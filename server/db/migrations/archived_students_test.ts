import assert from "node:assert/strict";
import { type Kysely, sql } from "kysely";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { storeAssistant } from "@/server/classes/cohort_staff.ts";
import { up } from "./0053_archived_students.ts";

const EARLIER_STATE = [
  "alter table memberships drop column stays_student",
  "insert into learners (id, name, created_at) values ('ada', '', ''), ('tom', '', '')",
  `insert into cohorts (id, name, time_zone, join_code, created_at, late_rule, late_percent,
    hidden_names, solutions_open, counts_until)
    values ('old', '', 'UTC', '1', '', 'mark', 0, 'all', 'due', '2025'),
      ('new', '', 'UTC', '2', '', 'mark', 0, 'all', 'due', null)`,
  `insert into memberships (cohort_id, learner_id, joined_at)
    values ('old', 'ada', ''), ('old', 'tom', ''), ('new', 'ada', '')`,
];

Deno.test("the upgrade keeps the students of archived classes, but not their staff", () =>
  withDatabase(async (db) => {
    for (const statement of EARLIER_STATE) await sql.raw(statement).execute(db);
    await storeAssistant(db, "old", "tom");
    await up(db as unknown as Kysely<never>);
    const kept = await db.selectFrom("memberships").where("stays_student", "=", 1).selectAll()
      .execute();
    assert.deepEqual(kept.map((row) => `${row.cohort_id} ${row.learner_id}`), ["old ada"]);
  }));
