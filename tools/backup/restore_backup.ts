import { resolve } from "node:path";
import { listFolder } from "@/files/hash_files.ts";
import { DATABASE_FILE } from "@/server/data_files.ts";
import { lockDatabase } from "@/server/db/lock_database.ts";
import { DatabaseVersionError } from "@/server/db/migrate.ts";
import { openDatabase } from "@/server/db/open_database.ts";
import { BackupError } from "@/server/backups/backup_error.ts";
import { flushFolderToDisk } from "@/server/backups/make_backup.ts";
import {
  type BackupManifest,
  DATA_FOLDER_FILES,
  FORMAT_WITHOUT_EXERCISES,
  OWN_EXERCISES_FOLDER,
} from "@/server/backups/manifest.ts";
import { unpackBackup } from "./unpack_backup.ts";

export interface RestoreResult {
  readonly manifest: BackupManifest;
  /** Folder to which the previous data was moved. */
  readonly replaced?: string;
}

/**
 * Files that do not count as data: a file system's own folder, the backups of upgrades, and folders
 * from earlier restores, finished or interrupted.
 */
const IGNORED_FILES = /^(?:lost\+found|before-upgrade-.*|replaced-.*|\.restore-.*)$/;

/**
 * Restores a verified backup into an unused data folder. Never deletes anything: with `replaces`,
 * existing files are moved into a new folder. The backup itself may be in the data folder, and
 * stays there.
 */
export async function restoreBackup(
  path: string,
  dataDir: string,
  { replaces = false }: { readonly replaces?: boolean } = {},
): Promise<RestoreResult> {
  await Deno.mkdir(dataDir, { recursive: true, mode: 0o700 });
  const existingFiles = listExistingFiles(dataDir)
    .filter((name) => resolve(dataDir, name) !== resolve(path));
  const unlockDatabase = existingFiles.includes(DATABASE_FILE) ? lockDatabase(dataDir) : () => {};
  const temporaryFolder = await Deno.makeTempDir({ dir: dataDir, prefix: ".restore-" });
  try {
    if (existingFiles.length > 0 && !replaces) {
      throw new BackupError(
        `The data folder ${dataDir} is not empty: add --replace to move its files aside, ` +
          "or set DATA_DIR to another folder",
      );
    }
    const manifest = await unpackBackup(path, temporaryFolder);
    await checkDatabase(temporaryFolder);
    unlockDatabase();
    const keepsExercises = manifest.format === FORMAT_WITHOUT_EXERCISES;
    const oldFiles = existingFiles.filter((name) =>
      !keepsExercises || name !== OWN_EXERCISES_FOLDER
    );
    const previousDataFolder = oldFiles.length > 0
      ? await moveOldFilesAway(dataDir, oldFiles)
      : undefined;
    await moveRestoredFilesIn(dataDir, temporaryFolder);
    return { manifest, replaced: previousDataFolder };
  } finally {
    unlockDatabase();
    await Deno.remove(temporaryFolder, { recursive: true });
  }
}

/** Opens a database like the site does. An older one stays as it is, so its version can open it. */
async function checkDatabase(folder: string): Promise<void> {
  try {
    await (await openDatabase(folder)).destroy();
  } catch (error) {
    if (!(error instanceof DatabaseVersionError) || error.age === "newer") throw error;
  }
}

function listExistingFiles(dataDir: string): string[] {
  return listFolder(dataDir).map(({ name }) => name).filter((name) => !IGNORED_FILES.test(name));
}

async function moveOldFilesAway(dataDir: string, names: readonly string[]): Promise<string> {
  const time = new Date().toISOString().replaceAll(":", "");
  const folder = `${dataDir}/replaced-${time}`;
  await Deno.mkdir(folder, { mode: 0o700 });
  for (const name of names) {
    await Deno.rename(`${dataDir}/${name}`, `${folder}/${name}`).catch((error) => {
      // Ignore missing files: SQLite's journal disappears when the database is unlocked.
      if (!(error instanceof Deno.errors.NotFound)) throw error;
    });
  }
  return folder;
}

async function moveRestoredFilesIn(dataDir: string, temporaryFolder: string): Promise<void> {
  for (const name of [OWN_EXERCISES_FOLDER, ...DATA_FOLDER_FILES]) {
    await Deno.rename(`${temporaryFolder}/${name}`, `${dataDir}/${name}`).catch((error) => {
      if (!(error instanceof Deno.errors.NotFound)) throw error;
    });
  }
  await flushFolderToDisk(dataDir);
}
