import assert from "node:assert/strict";
import { Kysely, sql } from "kysely";
import { createPostgresDialect } from "@/server/db/postgres_database.ts";
import { statusOfError } from "@/server/http/describe_error.ts";
import { createTestStorage } from "../support/storage/test_storage.ts";

Deno.test("a request that loses its database connection is answered with 503", async () => {
  const scratch = await createTestStorage();
  const db = new Kysely<never>({ dialect: createPostgresDialect(scratch.url!) });
  try {
    const statuses = await db.connection().execute(async (connection) => {
      const query = () => sql`select pg_terminate_backend(pg_backend_pid())`.execute(connection);
      // The first error comes from the server, and later ones from the driver, without a code.
      return [await query().catch(statusOfError), await query().catch(statusOfError)];
    });

    assert.deepEqual(statuses, [503, 503]);
  } finally {
    await db.destroy();
    await scratch.remove();
  }
});

Deno.test("a server that closes new connections is answered with 503", async () => {
  const server = Deno.listen({ hostname: "127.0.0.1", port: 0 });
  const hangingUp = (async () => {
    for await (const connection of server) connection.close();
  })();
  const url = `postgres://truthlab@127.0.0.1:${(server.addr as Deno.NetAddr).port}/truthlab`;
  const db = new Kysely<never>({ dialect: createPostgresDialect(url) });
  try {
    assert.equal(await sql`select 1`.execute(db).catch(statusOfError), 503);
  } finally {
    await db.destroy();
    server.close();
    await hangingUp;
  }
});
