/** Moves a SQLite database to PostgreSQL. See `deno task migrate:postgres --help`. */
import { openUpgradedDatabase } from "@/server/backups/upgrade_database.ts";
import { lockDatabase } from "@/server/db/lock_database.ts";
import { DATABASE_MOVED_FILE, markDatabaseMoved } from "@/server/db/moved_database.ts";
import { readSettings } from "@/server/site/settings.ts";
import { copyTables, MigrationError } from "./backup/copy_tables.ts";
import { runCommand } from "./terminal/run_command.ts";
import { EXIT_USAGE } from "./terminal/usage_error.ts";

const HELP = `Moves a site's database from its file in DATA_DIR to a PostgreSQL server.

  DATABASE_URL=postgres://USER:PASSWORD@HOST:PORT/NAME deno task migrate:postgres

Stop the site first. The database at DATABASE_URL must exist and be empty. The command copies all rows
and compares every copy; if one differs, nothing is moved. It does not change the old file: keep it
until the site has run on PostgreSQL for a while. A new file beside it, ${DATABASE_MOVED_FILE}, prevents a site
or a backup without DATABASE_URL from using it. DATA_DIR is still needed for its keys.

Exit code: 0 moved, 1 nothing was moved, ${EXIT_USAGE} wrong usage.`;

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
