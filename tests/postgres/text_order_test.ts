import assert from "node:assert/strict";
import { sql } from "kysely";
import pg from "pg";
import { openDatabase } from "@/server/db/open_database.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import type { Database } from "@/server/db/schema.ts";

const AT = "2026-11-25T00:00:00.000Z";

/** Provides a database with Danish collation, which sorts "aa" after "z". */
async function inDanish(body: (db: Database) => Promise<void>): Promise<void> {
  const server = Deno.env.get("TEST_POSTGRES_URL")!;
  const name = `danish_${crypto.randomUUID().replaceAll("-", "")}`;
  const client = new pg.Client({ connectionString: server });
  await client.connect();
  try {
    await client.query(
      `create database ${name} template template0 locale_provider icu icu_locale 'da-DK'`,
    );
    const db = await openDatabase(
      "",
      Object.assign(new URL(server), { pathname: `/${name}` }).href,
    );
    await body(db).finally(() => db.destroy());
    await client.query(`drop database ${name}`);
  } finally {
    await client.end();
  }
}

Deno.test("ids are sorted by their bytes, whatever the database's language", () =>
  inDanish(async (db) => {
    for (const id of ["aa", "ab", "b"]) {
      await insertLearnerIfMissing(db, { id, name: "x", createdAt: AT });
    }

    const rows = await db.selectFrom("learners").select("id").where("id", "<", "b").orderBy("id")
      .execute();

    assert.deepEqual(rows.map(({ id }) => id), ["aa", "ab"]);
  }));

Deno.test("migrations give every id column the collation C", () =>
  inDanish(async (db) => {
    const { rows } = await sql`
      select table_name, column_name from information_schema.columns
      where table_schema = 'public' and data_type = 'text' and collation_name is distinct from 'C'
        and (column_name = 'id' or column_name like '%\\_id')`.execute(db);

    assert.deepEqual(rows, []);
  }));
