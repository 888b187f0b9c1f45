import assert from "node:assert/strict";
import { type Kysely, sql } from "kysely";
import { storeAssistant } from "@/server/classes/cohort_staff.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { up as addCheckoffs } from "./0032_checkoffs.ts";
import { up as addOpenings } from "./0047_solution_openings.ts";
import { up } from "./0059_class_records.ts";

const CHANGED_TABLES = [
  "kept_attempts",
  "class_submissions",
  "imported_authors",
  "checkoffs",
  "solution_openings",
];

const EARLIER_ROWS = [
  "insert into learners (id, name, created_at) values ('ada', '', ''), ('tom', '', '')",
  `insert into cohorts (id, name, time_zone, join_code, created_at, late_rule, late_percent,
    hidden_names, solutions_open, counts_until)
    values ('old', '', 'UTC', '1', '', 'mark', 0, 'all', 'due', '2025')`,
  `insert into memberships (cohort_id, learner_id, joined_at, stays_student)
    values ('old', 'ada', '', 1), ('old', 'tom', '', 0)`,
  "insert into checkoffs values ('c', 'old', 'ada', 'x', 'partly', 'Unsure', 'tom', '2024')",
  "insert into solution_openings values ('ada', 'x', '2024')",
];

Deno.test("the upgrade keeps marks and openings, lets entries hold them, and notes archived staff", () =>
  withDatabase(async (db) => {
    const untyped = db as unknown as Kysely<never>;
    for (const table of CHANGED_TABLES) await db.schema.dropTable(table).execute();
    await db.schema.alterTable("roster").dropColumn("is_unconfirmed").execute();
    await db.schema.alterTable("roster").dropColumn("has_record").execute();
    await addCheckoffs(untyped);
    await addOpenings(untyped);
    for (const statement of EARLIER_ROWS) await sql.raw(statement).execute(db);
    await storeAssistant(db, "old", "tom");

    await up(untyped);

    for (const table of ["checkoffs", "solution_openings"] as const) {
      const rows = await db.selectFrom(table).selectAll().execute();
      assert.partialDeepStrictEqual(rows, [{ learner_id: "ada", slug: "x", entry_id: null }]);
      await db.updateTable(table).set({ learner_id: null }).execute();
    }
    const members = await db.selectFrom("memberships").orderBy("learner_id").selectAll().execute();
    assert.deepEqual(members.map(({ stays_student }) => stays_student), [1, -1]);
  }));
