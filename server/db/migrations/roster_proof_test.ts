import assert from "node:assert/strict";
import { type Kysely, sql } from "kysely";
import { listAccountsByEmail, storePassword } from "@/server/accounts/credentials.ts";
import { listOpenClaims } from "@/server/classes/roster/open_claims.ts";
import { listRoster } from "@/server/classes/roster/roster.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { up } from "./0060_roster_proof.ts";

const EARLIER_STATE = [
  "drop index roster_by_code",
  "drop index roster_by_mail_time",
  "alter table roster drop column personal_code",
  "alter table roster drop column mail_after",
  "alter table identities drop column verified_email",
  "alter table memberships drop column claim_rejected_at",
  "alter table extensions add column hides_reason integer",
  "alter table overrides add column hides_reason integer",
  "drop table removals",
  "drop table passwords",
  `create table passwords (learner_id text primary key references learners (id) on delete cascade,
    email text not null unique, hash text not null, changed_at text not null)`,
  "insert into learners (id, name, created_at) values ('ada', 'Ada', ''), ('bob', 'Bob', '')",
  "insert into passwords values ('ada', 'ada@uni.example', 'hash', '2020')",
  `insert into cohorts (id, name, time_zone, join_code, created_at, late_rule, late_percent,
    hidden_names, solutions_open, archived_at) values
    ('now', '', 'UTC', '1', '', 'mark', 0, 'all', 'due', null),
    ('old', '', 'UTC', '2', '', 'mark', 0, 'all', 'due', '2025')`,
  `insert into memberships (cohort_id, learner_id, joined_at)
    values ('now', 'ada', ''), ('now', 'bob', ''), ('old', 'bob', '')`,
  `insert into roster (id, cohort_id, name, email, learner_id, added_at) values
    ('1', 'now', 'Ada', 'ada@uni.example', 'ada', '2020'),
    ('2', 'now', 'Bob', null, null, '2020'), ('3', 'old', 'Bob', null, null, '2020')`,
];

Deno.test("the upgrade keeps entries and passwords, and opens no claim in an archived class", () =>
  withDatabase(async (db) => {
    for (const statement of EARLIER_STATE) await sql.raw(statement).execute(db);

    await up(db as unknown as Kysely<never>);

    const entries = await listRoster(db, "now");
    assert.deepEqual(entries.map(({ learner_id }) => learner_id), ["ada", null]);
    assert.deepEqual((await listOpenClaims(db, "now")).map(({ member }) => member.id), ["bob"]);
    assert.deepEqual(await listOpenClaims(db, "old"), []);
    const email = "ada@uni.example";
    await storePassword(db, { learner_id: "bob", email, hash: "other", changed_at: "2021" });
    const accounts = await listAccountsByEmail(db, email);
    assert.deepEqual(accounts.map(({ hash }) => hash), ["hash", "other"]);
  }));
