import { DatabaseError } from "./database_error.ts";
import { removeUrlSecrets } from "./database_url.ts";

/**
 * Name of the file that marks a data folder whose database has moved to a PostgreSQL server. The
 * old database file is kept, and this file prevents a site or backup without `DATABASE_URL` from
 * using it.
 */
export const DATABASE_MOVED_FILE = "moved-to-postgresql";

/** Marks a data folder, since its database has moved to `url`. */
export async function markDatabaseMoved(dataDir: string, url: string): Promise<void> {
  const text = `${removeUrlSecrets(url)} at ${new Date().toISOString()}\n`;
  await Deno.writeTextFile(`${dataDir}/${DATABASE_MOVED_FILE}`, text, { mode: 0o600 });
}

/**
 * Checks that the database of a data folder is still in use.
 *
 * @throws DatabaseError if it has moved to a server.
 */
export async function assertDatabaseNotMoved(dataDir: string): Promise<void> {
  const path = `${dataDir}/${DATABASE_MOVED_FILE}`;
  let newLocation: string;
  try {
    newLocation = (await Deno.readTextFile(path)).trim();
  } catch (error) {
    if (error instanceof Deno.errors.NotFound) return;
    throw error;
  }
  throw new DatabaseError(
    `The database in ${dataDir} was moved to ${newLocation}: set DATABASE_URL, ` +
      `or delete ${path} to use the old database again`,
  );
}
