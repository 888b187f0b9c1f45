import assert from "node:assert/strict";
import { sql } from "kysely";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { inSnapshot, inTransaction, isPostgres } from "./in_transaction.ts";
import { openDatabase } from "./open_database.ts";
import type { Database } from "./schema.ts";
import { waitBriefly } from "./wait_briefly.ts";

function insertLearner(db: Database, id: string) {
  return db.insertInto("learners").values({ id, name: id, created_at: "" }).execute();
}

async function listIds(db: Database): Promise<string[]> {
  return (await db.selectFrom("learners").select("id").execute()).map(({ id }) => id);
}

Deno.test("a query does not wait for a transaction, and sees only what is committed", () =>
  withDatabase(async (db) => {
    await inTransaction(db, async (transaction) => {
      await insertLearner(transaction, "ada");
      let idsOutside: string[] | undefined;
      listIds(db).then((ids) => idsOutside = ids);
      await waitUntil("the query has an answer", () => idsOutside);
      assert.deepEqual([idsOutside, await listIds(transaction)], [[], ["ada"]]);
    });
    assert.deepEqual(await listIds(db), ["ada"]);
  }));

Deno.test("a query in plain SQL does not wait for a transaction either", () =>
  withDatabase((db) =>
    inTransaction(db, async () => {
      let hasAnswer = false;
      sql`select 1`.execute(db).then(() => hasAnswer = true);
      await waitUntil("the query has an answer", () => hasAnswer);
    })
  ));

Deno.test("a write during a transaction is not rolled back with it", () =>
  withDatabase(async (db) => {
    let otherWrite: Promise<unknown> | undefined;
    await assert.rejects(
      inTransaction(db, async (transaction) => {
        otherWrite = insertLearner(db, "bob");
        await insertLearner(transaction, "ada");
        await listIds(transaction);
        throw new Error("Roll back");
      }),
      /Roll back/,
    );
    await otherWrite;
    assert.deepEqual(await listIds(db), ["bob"]);
  }));

Deno.test("simultaneous writes succeed, whatever isolation level is the default", () =>
  withDatabase(async (db, { dataDir, url }) => {
    if (isPostgres(db)) {
      await sql`alter database ${sql.id(new URL(url).pathname.slice(1))}
        set default_transaction_isolation = 'repeatable read'`.execute(db);
    }
    await using opened = await openDatabase(dataDir, url);
    await insertLearner(opened, "ada");
    const rename = () => opened.updateTable("learners").set({ name: sql`name || '!'` }).execute();

    await Promise.all(Array.from({ length: 30 }, rename));

    assert.equal((await db.selectFrom("learners").select("name").execute())[0].name.length, 33);
    if (!isPostgres(db)) return;
    // A pooler may hand out a connection that has never had our setting.
    const level = await opened.connection().execute(async (connection) => {
      await sql`reset default_transaction_isolation`.execute(connection);
      return await inTransaction(
        connection,
        (each) => sql`show transaction_isolation`.execute(each),
      );
    });
    assert.deepEqual(level.rows, [{ transaction_isolation: "read committed" }]);
  }));

Deno.test("a long transaction lets the site attend to other events", () =>
  withDatabase((db) =>
    inTransaction(db, async (transaction) => {
      let hasTimerFired = false;
      setTimeout(() => hasTimerFired = true);
      for (let count = 0; count < 100_000 && !hasTimerFired; count++) await listIds(transaction);
      assert.ok(hasTimerFired);
    })
  ));

Deno.test("waitBriefly() returns during a transaction, and the write still happens", () =>
  withDatabase(async (db) => {
    await inTransaction(db, async () => {
      let hasReturned = false;
      waitBriefly(db, insertLearner(db, "ada")).then(() => hasReturned = true);
      await waitUntil("it has returned", () => hasReturned);
    });
    await waitUntil("Ada is stored", async () => (await listIds(db)).includes("ada"));
  }));

Deno.test("inSnapshot() keeps seeing one state while others write, and cannot write", () =>
  withDatabase(async (db) => {
    const insert = (into: typeof db, id: string) =>
      into.insertInto("used_tickets").values({ id, until_ms: 0 }).execute();
    const count = async (from: typeof db) =>
      (await from.selectFrom("used_tickets").select("id").execute()).length;

    const counts = await inSnapshot(db, async (snapshot) => {
      const before = await count(snapshot);
      await inTransaction(db, (transaction) => insert(transaction, "a"));
      return [before, await count(snapshot), await count(db)];
    });

    assert.deepEqual(counts, [0, 0, 1]);
    await assert.rejects(inSnapshot(db, (snapshot) => insert(snapshot, "b")), /read.?only/);
  }));
