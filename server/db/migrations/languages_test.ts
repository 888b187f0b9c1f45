import assert from "node:assert/strict";
import { type Kysely, sql } from "kysely";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import * as drafts from "./0002_drafts.ts";
import * as draftBegun from "./0009_draft_begun.ts";
import * as languages from "./0031_languages.ts";

const UNDO = [
  "drop table drafts",
  "alter table submissions drop column language",
  "create table set_aside (id text)",
  "alter table shares drop column language",
  "alter table cohorts drop column languages",
  "alter table regrade_jobs drop column grader_hash",
  "alter table regrade_jobs drop column engine_hash",
];

const RELEASED_ROWS = [
  "insert into learners (id, name, created_at) values ('ada', '', '')",
  "insert into drafts values ('ada', 'x', 'let a;', 7, 'updated', 'begun')",
  `insert into submissions (id, learner_id, slug, source, created_at, state, turn)
    values ('s', 'ada', 'x', '', '', 'queued', 0)`,
  `insert into cohorts (id, name, time_zone, join_code, created_at, late_rule, late_percent,
    hidden_names, solutions_open) values ('c', '', 'UTC', '1', '', 'mark', 0, 'all', 'due')`,
];

Deno.test("the migration keeps old programs as TypeScript, and lets cohorts accept all languages", () =>
  withDatabase(async (db) => {
    const untyped = db as unknown as Kysely<never>;
    for (const statement of UNDO) await sql.raw(statement).execute(db);
    await drafts.up(untyped);
    await draftBegun.up(untyped);
    for (const statement of RELEASED_ROWS) await sql.raw(statement).execute(db);

    await languages.up(untyped);

    const draft = await db.selectFrom("drafts").selectAll().executeTakeFirst();
    assert.deepEqual(
      { ...draft },
      {
        learner_id: "ada",
        slug: "x",
        language: "typescript",
        source: "let a;",
        version: 7,
        updated_at: "updated",
        begun_at: "begun",
      },
    );
    const [submission] = await db.selectFrom("submissions").selectAll().execute();
    const [cohort] = await db.selectFrom("cohorts").selectAll().execute();
    assert.deepEqual([submission.language, cohort.languages], ["typescript", "all"]);
  }));
