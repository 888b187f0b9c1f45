import assert from "node:assert/strict";
import { type Kysely, sql } from "kysely";
import { listCourses } from "@/server/lti/courses.ts";
import { planCourse } from "@/server/lti/plan_cells.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import type { Database } from "../schema.ts";
import { stopClock } from "@/tests/support/stop_clock.ts";
import * as learningPlatforms from "./0023_learning_platforms.ts";
import * as courseGradebooks from "./0030_course_gradebooks.ts";
import * as comparedGradebooks from "./0041_compared_gradebooks.ts";
import * as gradebookDecisions from "./0043_gradebook_decisions.ts";
import * as waitingScores from "./0052_waiting_scores.ts";

const AT = "2026-11-01T00:00:00.000Z";
const URL = "https://moodle.example/mod/lti/services.php";

/** The cohort "one" has one course, and "two" has two. Ada's scores have arrived, and Bob's not. */
const RELEASED_ROWS = [
  `insert into platforms values ('p', 'Moodle', 'moodle', '1', null, '', '', null, '', '')`,
  `insert into learners (id, name, created_at, role) values ('ada', '', '', 'learner'),
    ('bob', '', '', 'learner'), ('cyd', '', '', 'learner'), ('eve', '', '', 'instructor')`,
  `insert into identities (issuer, subject, learner_id, created_at)
    select 'lti:moodle', id, id, '' from learners where id != 'cyd'`,
  `insert into cohorts (id, name, time_zone, join_code, created_at, late_rule, late_percent,
    hidden_names, solutions_open) values ('one', '', 'UTC', '1', '', 'mark', 0, 'all', 'due'),
    ('two', '', 'UTC', '2', '', 'mark', 0, 'all', 'due')`,
  `insert into cohort_exercises (cohort_id, slug) select id, 'lamport' from cohorts`,
  `insert into cohort_instructors values ('one', 'eve', '')`,
  `insert into memberships (cohort_id, learner_id, joined_at)
    select cohorts.id, learners.id, '' from cohorts, learners where learners.id != 'eve'`,
  `insert into standings (cohort_id, learner_id, slug, state, score, is_late, counted_at, attempts,
    first_at, last_at, failing_run, updated_at)
    select cohort_id, learner_id, 'lamport', 'failed', 80, 0, '${AT}', 1, '', '', 0, '${AT}'
    from memberships`,
  ...[["1", "one"], ["2", "two"], ["3", "two"]].map((
    [id, cohort],
  ) => `insert into courses values ('p', '1', '${id}', '${cohort}', '${id}',
      '${URL}/${id}/lineitems?type_id=1', '${URL}/${id}/members')`),
  `insert into line_items values ('one', 'lamport', '${URL}/1/lineitems/7/lineitem?type_id=1'),
    ('two', 'lamport', '${URL}/3/lineitems/8/lineitem?type_id=1')`,
  `insert into sent_scores select id, 'ada', 'lamport', 80, '${AT}', null, 0, 0 from cohorts`,
  `insert into sent_scores values ('one', 'bob', 'lamport', 50, '${AT}', 'answered 500', 9, 9)`,
];

async function restoreReleasedTables(db: Database): Promise<void> {
  for (
    const table of [
      "cell_changes",
      "sent_scores",
      "line_items",
      "course_people",
      "courses",
      "platforms",
    ]
  ) {
    await db.schema.dropTable(table).execute();
  }
  await learningPlatforms.up(db as unknown as Kysely<never>);
  for (const statement of RELEASED_ROWS) await sql.raw(statement).execute(db);
}

Deno.test("the migration gives columns and people to their courses, and sends nothing twice", () =>
  withDatabase(async (db) => {
    await restoreReleasedTables(db);

    await courseGradebooks.up(db as unknown as Kysely<never>);
    await comparedGradebooks.up(db as unknown as Kysely<never>);
    await gradebookDecisions.up(db as unknown as Kysely<never>);

    const courses = [...await listCourses(db, "one"), ...await listCourses(db, "two")];
    const summaries = await Promise.all(courses.map(async (course) => {
      const people = await db.selectFrom("course_people").where("course_id", "=", course.id)
        .orderBy("learner_id").selectAll().execute();
      const items = await db.selectFrom("line_items").where("course_id", "=", course.id)
        .select("url").execute();
      const { cells: unsent } = await planCourse(db, course);
      return [
        people.map(({ learner_id, role }) => `${learner_id} ${role}`),
        items.map(({ url }) => url.match(/lineitems\/(\d)/)![1]),
        unsent.map(({ learnerId, score, sent }) => `${learnerId} ${score} ${sent.error}`),
      ];
    }));
    assert.deepEqual(summaries, [
      [["ada student", "bob student", "eve instructor"], ["7"], ["bob 80 answered 500"]],
      [[], [], []],
      [["ada student"], ["8"], []],
    ]);
    assert.ok(courses.every((course) => course.makes_columns === 1 && course.sends_zeros === 0));
  }));

Deno.test("a zero from an earlier release counts as automatic unless a grade explains it", () =>
  withDatabase(async (db) => {
    await restoreReleasedTables(db);
    await sql`update sent_scores set score = 0`.execute(db);
    await sql`insert into overrides (id, cohort_id, learner_id, slug, state, score, reason,
      author_id, created_at) values ('o', 'one', 'ada', 'lamport', 'failed', 0, '', 'eve', '')`
      .execute(db);

    await courseGradebooks.up(db as unknown as Kysely<never>);
    await comparedGradebooks.up(db as unknown as Kysely<never>);

    const rows = await db.selectFrom("sent_scores").where("cohort_id", "=", "one")
      .orderBy("learner_id").select("is_automatic").execute();
    assert.deepEqual(rows.map(({ is_automatic }) => is_automatic), [0, 1]);
  }));

Deno.test("after an upgrade, new work is sent, a kept grade stays, and other changes wait", () =>
  withDatabase(async (db) => {
    await restoreReleasedTables(db);
    await courseGradebooks.up(db as unknown as Kysely<never>);
    await comparedGradebooks.up(db as unknown as Kysely<never>);
    await sql`update sent_scores set finding = 'kept', found_score = 5
      where learner_id = 'ada' and cohort_id = 'one'`.execute(db);
    await sql`update sent_scores set score = 0, is_automatic = 1 where cohort_id = 'two'`.execute(
      db,
    );
    await sql`delete from cohort_exercises where cohort_id = 'two'`.execute(db);

    await gradebookDecisions.up(db as unknown as Kysely<never>);

    using clock = stopClock(Date.parse(AT));
    const list = async () => [...await listCourses(db, "one"), ...await listCourses(db, "two")];
    const readPlans = async () =>
      (await Promise.all((await list()).map((course) => planCourse(db, course))))
        .flatMap(({ cells }) => cells.map(({ learnerId, plan }) => `${learnerId} ${plan}`));
    assert.deepEqual(await readPlans(), ["ada kept", "bob send", "ada upgrade"]);
    clock.nowMs += 31 * 86_400_000;
    assert.deepEqual(await readPlans(), ["ada kept", "bob quiet", "ada quiet"]);

    // Today's rules would hold neither of these changes.
    const now = new Date().toISOString();
    await sql`update cohort_exercises set due_at = ${now}`.execute(db);
    await sql`update courses set hold = 'many', active_at = ${now} where cohort_id = 'two'`.execute(
      db,
    );
    await waitingScores.up(db as unknown as Kysely<never>);
    assert.deepEqual(await readPlans(), ["ada kept", "bob quiet", "ada upgrade"]);
  }));
