/** Quick forms of the checks in tests/outages, which start and break servers of their own. */
import assert from "node:assert/strict";
import { sql } from "kysely";
import { inTransaction } from "@/server/db/in_transaction.ts";
import {
  connectToPostgres,
  openDatabase,
  openPostgresDatabase,
} from "@/server/db/open_database.ts";
import { statusOfError } from "@/server/http/describe_error.ts";
import { withDatabase } from "../support/storage/test_storage.ts";

Deno.test("a database that cannot store every character is refused", () =>
  withDatabase(async (db, { url }) => {
    await sql`create database latin encoding LATIN1 locale 'C' template template0`.execute(db);

    await assert.rejects(openDatabase("", url.replace(/\w+$/, "latin")), /needs UTF8/);
  }));

Deno.test("a database from an incomplete restore is refused", () =>
  withDatabase(async (db, { url }) => {
    await sql`delete from kysely_migration where name >= '0028'`.execute(db);

    await assert.rejects(openPostgresDatabase(url, true), /restore the backup again/);
  }));

Deno.test("a transaction tells the server to end it if its process stalls", () =>
  withDatabase(async (db) => {
    const query = sql`select current_setting('idle_in_transaction_session_timeout') as timeout`;

    const { rows } = await inTransaction(db, (transaction) => query.execute(transaction));

    assert.deepEqual(rows, [{ timeout: "10s" }]);
  }));

Deno.test("a statement that gets no answer in time is answered with 503", () =>
  withDatabase(async (_, { url }) => {
    await using db = await connectToPostgres(url, 100);

    assert.equal(await sql`select pg_sleep(20)`.execute(db).catch(statusOfError), 503);
  }));
