import assert from "node:assert/strict";
import { type Kysely, sql } from "kysely";
import { refreshStandings } from "@/server/classes/grades/standings.ts";
import { stopClock } from "@/tests/support/stop_clock.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { up } from "./0050_final_grades_and_reasons.ts";

const RELEASED_STATE = [
  "alter table cohorts drop column counts_until",
  "insert into learners (id, name, created_at) values ('ada', '', '')",
  `insert into cohorts (id, name, time_zone, join_code, created_at, late_rule, late_percent,
    hidden_names, solutions_open, archived_at)
    values ('c', '', 'UTC', '1', '2020', 'mark', 0, 'all', 'due', '2025')`,
  "insert into memberships (cohort_id, learner_id, joined_at) values ('c', 'ada', '2020')",
  `insert into submissions (id, learner_id, slug, source, created_at, state, turn) values
    ('1', 'ada', 'x', '', '2029', 'queued', 0), ('2', 'ada', 'x', '', '2031', 'queued', 0)`,
  `insert into extensions (id, cohort_id, learner_id, slug, days, reason, author_id, created_at)
    values ('1', 'c', 'ada', '', 1, 'Flu', '', ''), ('2', 'c', 'ada', '', 1, 'Hospital', '', '')`,
  `insert into audit (id, created_at, actor_id, action, subject, detail) values
    ('1', '', '', 'extension.give', 'ada', '{"reason":"Flu"}'),
    ('2', '', '', 'extension.give', 'entry', '{"reason":"Hospital"}')`,
];

Deno.test("the migration keeps the work that counted, and hides reasons that came with an entry", () =>
  withDatabase(async (db) => {
    for (const statement of RELEASED_STATE) await sql.raw(statement).execute(db);
    using _clock = stopClock(Date.UTC(2030, 0));

    await up(db as unknown as Kysely<never>);
    await refreshStandings(db, { cohortId: "c" });

    const standing = await db.selectFrom("standings").selectAll().executeTakeFirstOrThrow();
    assert.deepEqual([standing.attempts, standing.last_at], [1, "2029"]);
    const { rows } = await sql`select hides_reason from extensions order by id`.execute(db);
    assert.deepEqual(rows.map((row) => row.hides_reason), [0, 1]);
  }));
