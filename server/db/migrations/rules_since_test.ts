import assert from "node:assert/strict";
import { type Kysely, sql } from "kysely";
import { refreshStandings } from "@/server/classes/grades/standings.ts";
import { stopClock } from "@/tests/support/stop_clock.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import * as rulesSince from "./0040_rules_since.ts";

const UNDO = [
  "alter table cohorts drop column languages_since",
  "alter table cohort_exercises drop column closed_since",
  "alter table submissions drop column missing_languages",
];

/** A cohort that accepts only Python, and whose exercise has not opened. */
const RELEASED_ROWS = [
  "insert into learners (id, name, created_at) values ('ada', '', '')",
  `insert into cohorts (id, name, time_zone, join_code, created_at, late_rule, late_percent,
    hidden_names, solutions_open, languages)
    values ('c', '', 'UTC', '1', '2020', 'mark', 0, 'all', 'due', 'python')`,
  "insert into cohort_exercises (cohort_id, slug, opens_at) values ('c', 'x', '2040')",
  "insert into memberships (cohort_id, learner_id, joined_at) values ('c', 'ada', '2020')",
  `insert into submissions (id, learner_id, slug, language, source, created_at, state, turn) values
    ('1', 'ada', 'x', 'typescript', '', '2029', 'queued', 0),
    ('2', 'ada', 'x', 'python', '', '2031', 'queued', 0),
    ('3', 'ada', 'x', 'typescript', '', '2041', 'queued', 0)`,
];

Deno.test("after the migration, rules spare earlier submissions and apply to later ones", () =>
  withDatabase(async (db) => {
    for (const statement of [...UNDO, ...RELEASED_ROWS]) await sql.raw(statement).execute(db);
    using _clock = stopClock(Date.UTC(2030, 0));

    await rulesSince.up(db as unknown as Kysely<never>);
    await refreshStandings(db, { cohortId: "c" });

    const standing = await db.selectFrom("standings").selectAll().executeTakeFirstOrThrow();
    assert.deepEqual([standing.attempts, standing.last_at], [1, "2029"]);
  }));
