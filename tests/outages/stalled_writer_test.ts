/** Transactions of a process that has lost its network, and a database that has fallen silent. */
import assert from "node:assert/strict";
import { sql } from "kysely";
import { inTransaction } from "@/server/db/in_transaction.ts";
import { connectToPostgres } from "@/server/db/open_database.ts";
import type { Database } from "@/server/db/schema.ts";
import { statusOfError } from "@/server/http/describe_error.ts";
import { startOwnPostgres } from "./own_postgres.ts";
import { type Cable, startCable } from "./start_cable.ts";

const ask = (db: Database, text = "") => sql`select length(${text})`.execute(db);

/** Another process must get the lock within its own limit of 15 seconds, or it throws. */
async function assertOthersGoOn(stall: (transaction: Database, cable: Cable) => Promise<unknown>) {
  await using postgres = await startOwnPostgres();
  using cable = await startCable(postgres);
  const [lost, other] = await Promise.all(
    [cable.url, postgres.url].map((url) => connectToPostgres(url)),
  );
  const hasLock = Promise.withResolvers<void>();
  const transactions = Array.from({ length: 5 }, () =>
    inTransaction(lost, async (transaction) => {
      // Meanwhile, the other four begin to wait.
      await sql`select pg_sleep(0.3)`.execute(transaction);
      hasLock.resolve();
      await stall(transaction, cable);
    }).catch(statusOfError));
  await hasLock.promise;

  await inTransaction(other, ask);

  cable[Symbol.dispose]();
  assert.deepEqual(await Promise.all(transactions), [503, 503, 503, 503, 503]);
  await Promise.all([lost.destroy(), other.destroy()]);
}

Deno.test("others go on if a process stalls between statements, or inside one", async () => {
  await Promise.all([
    assertOthersGoOn((transaction, cable) => {
      cable.silence();
      return ask(transaction);
    }),
    assertOthersGoOn((transaction, cable) => {
      cable.silenceBeyond(1_000);
      return ask(transaction, "x".repeat(20_000));
    }),
  ]);
});

Deno.test("a statement without an answer gets 503, and the next one a new connection", async () => {
  await using postgres = await startOwnPostgres();
  using cable = await startCable(postgres);
  const db = await connectToPostgres(cable.url, 10_000);
  await ask(db);
  cable.silence();

  assert.equal(await ask(db).catch(statusOfError), 503);

  await ask(db);
  await db.destroy();
});
