import assert from "node:assert/strict";
import { type Insertable, Kysely, SqliteDialect } from "kysely";
import type { CohortTable, Schema } from "../schema.ts";
import { openSqlite } from "../sqlite_database.ts";
import * as submissions from "./0001_submissions.ts";
import * as cohorts from "./0005_cohorts.ts";
import * as rosters from "./0019_rosters_and_late_work.ts";

Deno.test("the migration keeps old rosters and cohorts, and leaves new columns empty", async () => {
  const db = new Kysely<never>({
    dialect: new SqliteDialect({ database: openSqlite(":memory:") }),
  });
  const stored = db as unknown as Kysely<Schema>;
  try {
    await submissions.up(db);
    await cohorts.up(db);
    const cohort: Insertable<CohortTable> = {
      id: "c",
      name: "Autumn",
      time_zone: "UTC",
      join_code: "code",
      created_at: "",
      late_rule: "refuse",
      late_percent: 10,
      hidden_names: "all",
      solutions_open: "due",
    };
    const entry = { id: "r", cohort_id: "c", name: "Ada", email: null, added_at: "" };
    await stored.insertInto("cohorts").values(cohort).execute();
    await stored.insertInto("roster").values(entry).execute();

    await rosters.up(db);

    const [after] = await stored.selectFrom("cohorts").selectAll().execute();
    assert.deepEqual(
      { ...after },
      { ...cohort, archived_at: null, late_refused_since: null, late_percent_before: null },
    );
    const [kept] = await stored.selectFrom("roster").selectAll().execute();
    assert.deepEqual({ ...kept }, { ...entry, learner_id: null, student_number: null });
  } finally {
    await db.destroy();
  }
});
