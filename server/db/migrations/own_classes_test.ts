import assert from "node:assert/strict";
import { type Kysely, sql } from "kysely";
import { acceptInvitation } from "@/server/accounts/cohort_assistants.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { up } from "./0057_own_classes.ts";

const EARLIER_STATE = [
  "alter table remarks drop column cohort_id",
  "alter table regrades drop column undone_by",
  "alter table regrades drop column undo_reason",
  "alter table verdict_history drop column final_outcome",
  "drop table removed_staff",
  "drop table staff_invitations",
  "create table staff_invitations (cohort_id text primary key, code text, expires_at text)",
  `insert into learners (id, name, created_at)
    values ('ada', '', ''), ('eve', '', ''), ('tom', '', ''), ('pat', '', ''), ('sam', '', '')`,
  `insert into cohorts (id, name, time_zone, join_code, created_at, late_rule, late_percent,
    hidden_names, solutions_open)
    values ('a', '', 'UTC', '1', '', 'mark', 0, 'all', 'due'),
      ('b', '', 'UTC', '2', '', 'mark', 0, 'all', 'due')`,
  "insert into cohort_exercises (cohort_id, slug) values ('a', 'x'), ('b', 'x'), ('b', 'y')",
  "insert into cohort_instructors (cohort_id, learner_id, added_at) values ('a', 'eve', '')",
  "insert into cohort_assistants (cohort_id, learner_id, added_at) values ('b', 'tom', '')",
  "insert into memberships (cohort_id, learner_id, joined_at) values ('a', 'ada', ''), ('b', 'ada', '')",
  `insert into submissions (id, learner_id, slug, source, created_at, state, turn)
    values ('x', 'ada', 'x', '', '', 'done', 0), ('y', 'ada', 'y', '', '', 'done', 0),
      ('z', 'ada', 'z', '', '', 'done', 0), ('own', 'sam', 'x', '', '', 'done', 0)`,
  `insert into remarks (id, submission_id, line, text, author_id, created_at)
    values ('1', 'x', 1, '', 'eve', ''), ('2', 'x', 1, '', 'tom', ''), ('3', 'y', 1, '', 'eve', ''),
      ('4', 'z', 1, '', 'tom', ''), ('5', 'own', 1, '', 'eve', '')`,
  "insert into staff_invitations values ('a', 'old-code', '2999')",
];

Deno.test("the upgrade gives comments their class, and lets an open invitation work once", () =>
  withDatabase(async (db) => {
    for (const statement of EARLIER_STATE) await sql.raw(statement).execute(db);

    await up(db as unknown as Kysely<never>);

    const comments = await db.selectFrom("remarks").orderBy("id").select("cohort_id").execute();
    assert.deepEqual(comments.map((row) => row.cohort_id), ["a", "b", "b", "b", null]);
    assert.equal(await acceptInvitation(db, "old-code", "pat"), "assistant");
    await assert.rejects(acceptInvitation(db, "old-code", "sam"), /has been used/);
  }));
