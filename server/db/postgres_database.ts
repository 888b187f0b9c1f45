import pg from "pg";
import { PostgresDialect } from "kysely";

/** Maximum number of connections per process. */
const CONNECTIONS_MAX = 10;
/** Maximum time to wait for a new or free connection. */
const CONNECT_MS_MAX = 15_000;
const INT8_TYPE_ID = pg.types.builtins.INT8;

/**
 * Returns the dialect for a PostgreSQL server, version 15 or later, at
 * `postgres://user:password@host:port/database`. Connects on first use.
 */
export function createPostgresDialect(url: string): PostgresDialect {
  const pool = new pg.Pool({
    connectionString: url,
    max: CONNECTIONS_MAX,
    connectionTimeoutMillis: CONNECT_MS_MAX,
    application_name: "truthlab",
    types: {
      // Parse 64-bit integers as numbers, as in SQLite: all counts and times are below 2^53.
      getTypeParser: ((oid: number, format?: "text") =>
        oid === INT8_TYPE_ID ? Number : pg.types.getTypeParser(oid, format)) as never,
    },
  });
  // Errors of idle connections are ignored: the next query opens a new one and reports its own
  // error.
  pool.on("error", () => {});
  return new PostgresDialect({ pool });
}
