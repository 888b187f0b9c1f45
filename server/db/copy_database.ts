import { backup, DatabaseSync } from "node:sqlite";
import { DATABASE_FILE } from "@/server/data_files.ts";
import { DatabaseError } from "./database_error.ts";
import { assertDatabaseNotMoved } from "./moved_database.ts";

/**
 * Number of pages to copy in one step: more than any database has. So the copy is consistent, and a
 * concurrent writer cannot restart it.
 */
const ALL_PAGES = 2 ** 31 - 1;
/** Maximum time to wait for another process's checkpoint. */
const CHECKPOINT_WAIT_MS_MAX = 5_000;

/**
 * Copies the database of a data folder to a new file and verifies the copy. Other processes can
 * write meanwhile: in WAL mode, readers do not block writers (https://sqlite.org/backup.html).
 *
 * @returns the last applied migration.
 */
export async function copyDatabase(dataDir: string, copyPath: string): Promise<string> {
  await assertDatabaseNotMoved(dataDir);
  const source = new DatabaseSync(`${dataDir}/${DATABASE_FILE}`, {
    timeout: CHECKPOINT_WAIT_MS_MAX,
  });
  try {
    await backup(source, copyPath, { rate: ALL_PAGES });
  } finally {
    source.close();
  }
  const copy = new DatabaseSync(copyPath);
  try {
    // Without WAL mode, the copy is a single file.
    copy.exec("pragma journal_mode = delete");
    const { quick_check } = copy.prepare("pragma quick_check(1)").get() as Record<string, string>;
    if (quick_check !== "ok") {
      throw new DatabaseError("The database is damaged: restore the last backup");
    }
    const { name } = copy.prepare("select max(name) as name from kysely_migration").get() as {
      name: string;
    };
    return name;
  } finally {
    copy.close();
  }
}
