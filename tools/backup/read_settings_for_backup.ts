import { readSettings, type Settings } from "@/server/site/settings.ts";
import { BackupError } from "@/server/backups/backup_error.ts";

/**
 * Reads the settings of a site whose database is a file in its data folder.
 *
 * @throws BackupError if the database is on a server: a backup without it would be useless.
 */
export function readSettingsForBackup(): Settings {
  const settings = readSettings();
  if (settings.databaseUrl === undefined) return settings;
  throw new BackupError(
    "DATABASE_URL is set: use pg_dump and pg_restore for the PostgreSQL database, and copy the " +
      `other data from ${settings.dataDir} (see docs/postgresql.md)`,
  );
}
