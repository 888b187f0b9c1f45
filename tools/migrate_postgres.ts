/** Moves a SQLite database to PostgreSQL. See `deno task migrate:postgres --help`. */
import { openUpgradedDatabase } from "@/server/backups/upgrade_database.ts";
import { lockDatabase } from "@/server/db/lock_database.ts";
import { markDatabaseMoved } from "@/server/db/moved_database.ts";
import { readSettings } from "@/server/site/settings.ts";
import { copyTables, MigrationError } from "./backup/copy_tables.ts";
import HELP from "./help/migrate_postgres.txt" with { type: "text" };
import { runCommand } from "./terminal/run_command.ts";

await runCommand({
  help: HELP,
  run: migrateToPostgres,
  exitCodeOf: (error) => error instanceof MigrationError ? 1 : undefined,
});

async function migrateToPostgres(): Promise<void> {
  const { dataDir, databaseUrl } = readSettings();
  if (databaseUrl === undefined) {
    throw new MigrationError("DATABASE_URL is not set: set it to the address of the new database");
  }
  // Check that no site is running: it would keep writing to the old file.
  lockDatabase(dataDir)();
  const source = await openUpgradedDatabase(dataDir);
  const target = await openUpgradedDatabase(dataDir, databaseUrl);
  try {
    await copyTables(source, target, ({ table, rows }) => {
      console.log(`${table.padEnd(20)} ${String(rows).padStart(8)} rows, all equal`);
    });
    await markDatabaseMoved(dataDir, databaseUrl);
  } finally {
    await target.destroy();
    await source.destroy();
  }
}
