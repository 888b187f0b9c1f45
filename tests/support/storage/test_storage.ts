import type { Client } from "pg";
import { DATABASE_FILE } from "@/server/data_files.ts";
import type { Database } from "@/server/db/schema.ts";
import { openDatabase } from "@/server/db/open_database.ts";

/** Storage for the data of one test. */
export interface TestStorage {
  readonly dataDir: string;
  /** URL of a PostgreSQL database if the test runs with one. */
  readonly url?: string;
  remove(): Promise<void>;
}

/** The test runner sets this variable if there is a PostgreSQL server. */
const SERVER = "TEST_POSTGRES_URL";

/**
 * Creates a database with empty tables, from a template: that is much faster than the migrations.
 * Test files that use it run twice, with SQLite and with PostgreSQL (`tools/test/groups.ts`).
 */
export async function createTestStorage(): Promise<TestStorage> {
  const dataDir = await Deno.makeTempDir();
  const server = Deno.env.get(SERVER);
  const database = server === undefined ? undefined : await makeDatabase(server);
  if (server === undefined) {
    const bytes = await (sqliteTemplate ??= createSqliteTemplate());
    await Deno.writeFile(`${dataDir}/${DATABASE_FILE}`, bytes, { mode: 0o600 });
  }
  return {
    dataDir,
    url: database?.url,
    async remove() {
      await database?.drop();
      await Deno.remove(dataDir, { recursive: true });
    },
  };
}

/** Provides an open, empty database. */
export async function withDatabase(
  body: (db: Database, scratch: TestStorage) => Promise<void>,
): Promise<void> {
  const scratch = await createTestStorage();
  try {
    const db = await openDatabase(scratch.dataDir, scratch.url);
    try {
      await body(db, scratch);
    } finally {
      await db.destroy();
    }
  } finally {
    await scratch.remove();
  }
}

let sqliteTemplate: Promise<Uint8Array> | undefined;

async function createSqliteTemplate(): Promise<Uint8Array> {
  const folder = await Deno.makeTempDir();
  const db = await openDatabase(folder);
  await db.destroy();
  return await Deno.readFile(`${folder}/${DATABASE_FILE}`)
    .finally(() => Deno.remove(folder, { recursive: true }));
}

const TEMPLATE_DATABASE = "template_of_tests";

async function makeDatabase(server: string): Promise<{ url: string; drop(): Promise<void> }> {
  const name = `test_${crypto.randomUUID().replaceAll("-", "")}`;
  await withLock(server, async (client) => {
    const { rowCount } = await client.query(
      `select from pg_database where datname = '${TEMPLATE_DATABASE}'`,
    );
    if (rowCount === 0) {
      await client.query(`create database ${TEMPLATE_DATABASE}`);
      await (await openDatabase("", addressOf(server, TEMPLATE_DATABASE))).destroy();
    }
    await client.query(`create database ${name} template ${TEMPLATE_DATABASE} strategy file_copy`);
  });
  return {
    url: addressOf(server, name),
    drop: () =>
      withConnection(server, async (client) => {
        await client.query(`drop database ${name} with (force)`);
      }),
  };
}

function addressOf(server: string, name: string): string {
  return Object.assign(new URL(server), { pathname: `/${name}` }).href;
}

/** Provides a connection to the server. */
async function withConnection(
  server: string,
  body: (client: Client) => Promise<void>,
): Promise<void> {
  const { default: pg } = await import("pg");
  const client = new pg.Client({ connectionString: server });
  await client.connect();
  try {
    await body(client);
  } finally {
    await client.end();
  }
}

/** Runs `body` while no other test file does, since only one of them may create the template. */
function withLock(server: string, body: (client: Client) => Promise<void>): Promise<void> {
  return withConnection(server, async (client) => {
    // Closing the connection releases the lock.
    await client.query("select pg_advisory_lock(1)");
    await body(client);
  });
}
