import type { Socket } from "node:net";
import pg from "pg";
import { PostgresAdapter, PostgresDialect } from "kysely";
import { StorageFaultError } from "./storage_fault.ts";

/** Maximum number of connections per process. */
const CONNECTIONS_MAX = 10;
/** Maximum time to wait for a new or free connection. */
export const CONNECT_MS_MAX = 15_000;
const INT8_TYPE_ID = pg.types.builtins.INT8;

// Without a password, pg would look for ~/.pgpass, and crash for lack of permission.
if (!Deno.env.get("PGPASSFILE")) {
  pg.defaults.password = () => {
    throw new Error("it asks for a password: put it into DATABASE_URL, or set PGPASSWORD");
  };
}

/**
 * Returns the dialect for a PostgreSQL server, version 15 or later, at
 * `postgres://user:password@host:port/database`. Connects on first use.
 *
 * @param silenceMsMax time without an answer after which a statement fails. Default: no limit.
 */
export function createPostgresDialect(url: string, silenceMsMax?: number): PostgresDialect {
  const pool = new pg.Pool({
    connectionString: url,
    max: CONNECTIONS_MAX,
    connectionTimeoutMillis: CONNECT_MS_MAX,
    application_name: "truthlab",
    onConnect: (client) => prepareConnection(client as pg.Client, silenceMsMax),
    types: {
      // Parse 64-bit integers as numbers, as in SQLite: all counts and times are below 2^53.
      getTypeParser:
        ((oid: number, format?: "text") =>
          oid === INT8_TYPE_ID ? Number : pg.types.getTypeParser(oid, format)) as never,
    },
  });
  // An error without a listener would end the process. The next statement reports it anyway.
  pool.on("error", () => {});
  return new PoolerSafeDialect({ pool });
}

async function prepareConnection(client: pg.Client, silenceMsMax?: number): Promise<void> {
  client.on("error", () => {});
  if (silenceMsMax !== undefined) closeAfterSilence(client, silenceMsMax);
  // With a stricter default, single statements on one row would fail instead of taking turns.
  await client.query("set default_transaction_isolation = 'read committed'");
}

/** pg's own `query_timeout` would return the connection to the pool with its statement running. */
function closeAfterSilence(client: pg.Client, ms: number): void {
  const socket = client.connection.stream as Socket;
  socket.setTimeout(
    ms,
    () => socket.destroy(new StorageFaultError("cannot-open", "The database does not answer")),
  );
}

/**
 * Leaves out Kysely's lock for migrations, since `migrate` has the writers' lock. Kysely's belongs to
 * the session, so it would stay behind on a connection of a pooler such as PgBouncer.
 */
class PoolerSafeDialect extends PostgresDialect {
  override createAdapter(): PostgresAdapter {
    const doNothing = (): Promise<void> => Promise.resolve();
    return Object.assign(new PostgresAdapter(), {
      acquireMigrationLock: doNothing,
      releaseMigrationLock: doNothing,
    });
  }
}
