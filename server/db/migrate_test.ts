import assert from "node:assert/strict";
import { Kysely, sql } from "kysely";
import { type Migration, Migrator } from "kysely/migration";
import { listFolder } from "@/files/hash_files.ts";
import { DATABASE_FILE } from "@/server/data_files.ts";
import { migrate } from "./migrate.ts";
import { openDatabase } from "./open_database.ts";
import { AtomicSqliteDialect, openSqlite } from "./sqlite_database.ts";

const migrations: Record<string, Migration> = {};
for (const { name } of listFolder("server/db/migrations")) {
  if (name.endsWith("_test.ts")) continue;
  migrations[name.replace(".ts", "")] = await import(`@/server/db/migrations/${name}`);
}

/** Upgrades a database that has a cohort from a time, and returns that cohort's languages. */
async function upgrade(lastMigration: string, createdAt: string) {
  const dataDir = await Deno.makeTempDir();
  const database = openSqlite(`${dataDir}/${DATABASE_FILE}`);
  const old = new Kysely({ dialect: new AtomicSqliteDialect({ database }) });
  const provider = { getMigrations: () => Promise.resolve(migrations) };
  assert.ifError((await new Migrator({ db: old, provider }).migrateTo(lastMigration)).error);
  await sql`insert into cohorts (id, name, time_zone, join_code, created_at, late_rule, late_percent,
    hidden_names, solutions_open) values ('c', 'C', 'UTC', 'X', ${createdAt}, 'mark', 10, 'all', 'passed')`
    .execute(old);
  await migrate(old);
  await old.destroy();
  const db = await openDatabase(dataDir);
  const [cohort] = await db.selectFrom("cohorts").selectAll().execute();
  await db.destroy();
  return [cohort.languages, cohort.new_language];
}

Deno.test("a class from before Python keeps TypeScript, but loses no language that it has", async () => {
  assert.deepEqual(await upgrade("0027_expected_extensions", "2000-01-01"), [
    "typescript",
    "python",
  ]);
  assert.deepEqual(await upgrade("0032_checkoffs", "2000-01-01"), ["all", "python"]);
  assert.deepEqual(await upgrade("0032_checkoffs", "3000-01-01"), ["all", null]);
});
