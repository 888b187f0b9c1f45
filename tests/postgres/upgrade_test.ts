import assert from "node:assert/strict";
import { sql } from "kysely";
import { Migrator } from "kysely/migration";
import * as submissions from "@/server/db/migrations/0001_submissions.ts";
import { runTask } from "@/tests/server/run_task.ts";
import { startSite } from "@/tests/server/start_site.ts";
import { withDatabase } from "../support/storage/test_storage.ts";

Deno.test("an older database is migrated only by the command that the refusal prints", () =>
  withDatabase(async (db, { url }) => {
    await sql`drop schema public cascade; create schema public`.execute(db);
    const provider = { getMigrations: () => Promise.resolve({ "0001_submissions": submissions }) };
    assert.ifError((await new Migrator({ db, provider }).migrateToLatest()).error);
    const env = { DATABASE_URL: url, DATA_DIR: await Deno.makeTempDir(), GRADERS: "0" };

    for (const task of ["start", "grader"]) {
      const { code, output } = await runTask(task, [], env);

      assert.equal(code, 1, output);
      assert.match(output, /pg_dump \S*postgres:.* &&\n.* task migrate\n$/);
    }
    assert.equal((await sql`select * from kysely_migration`.execute(db)).rows.length, 1);

    const { code, output } = await runTask("migrate", [], env);

    assert.equal(code, 0, output);
    assert.equal(await (await startSite(env.DATA_DIR, env)).stop(), 0);
  }));
