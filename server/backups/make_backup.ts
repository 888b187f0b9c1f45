import { dirname } from "node:path";
import { DATABASE_FILE } from "@/server/data_files.ts";
import { copyDatabase } from "@/server/db/copy_database.ts";
import { VERSION } from "@/server/version.ts";
import { BackupError } from "./backup_error.ts";
import {
  BACKUP_FORMAT_VERSION,
  type BackupEntry,
  type BackupManifest,
  DATA_FOLDER_FILES,
  FORMAT_WITHOUT_EXERCISES,
  OWN_EXERCISES_FOLDER,
} from "./manifest.ts";
import { checksumFile, packBackup } from "./pack_backup.ts";

/**
 * Backs up a data folder to a single new file, even while the site runs. The file gets its final
 * name only when it is complete and on disk, so an interrupted backup leaves no incomplete file.
 *
 * @param own the host's own exercises: a folder, and the paths of their files in it. Without them,
 *   the backup has the format that every release can restore.
 */
export async function makeBackup(
  dataDir: string,
  path: string,
  own?: { readonly folder: string; readonly paths: readonly string[] },
): Promise<BackupManifest> {
  await assertDatabaseExists(dataDir);
  await assertFileIsNew(path);
  // Use a temporary folder next to the final file, since a file can only be renamed within one file
  // system. Only its owner can read the folder.
  const folder = dirname(path);
  const temporaryFolder = await Deno.makeTempDir({ dir: folder, prefix: ".truthlab-backup-" });
  try {
    const lastMigration = await copyDatabase(dataDir, `${temporaryFolder}/${DATABASE_FILE}`);
    const namesToPack = await copyFilesExceptDatabase(dataDir, temporaryFolder);
    if (own !== undefined) {
      await copyFiles(own.paths, own.folder, `${temporaryFolder}/${OWN_EXERCISES_FOLDER}`);
      namesToPack.push(...own.paths.map((path) => `${OWN_EXERCISES_FOLDER}/${path}`));
    }
    const files: BackupEntry[] = [];
    for (const name of namesToPack) files.push(await checksumFile(temporaryFolder, name));
    const createdAt = new Date().toISOString();
    const manifest: BackupManifest = {
      format: own === undefined ? FORMAT_WITHOUT_EXERCISES : BACKUP_FORMAT_VERSION,
      createdAt,
      version: VERSION,
      migration: lastMigration,
      files,
    };
    await packBackup(`${temporaryFolder}/backup.tar`, { folder: temporaryFolder, manifest });
    await assertFileIsNew(path);
    await Deno.rename(`${temporaryFolder}/backup.tar`, path);
    await flushFolderToDisk(folder);
    return manifest;
  } finally {
    await Deno.remove(temporaryFolder, { recursive: true });
  }
}

async function assertDatabaseExists(dataDir: string): Promise<void> {
  try {
    await Deno.lstat(`${dataDir}/${DATABASE_FILE}`);
  } catch (error) {
    if (!(error instanceof Deno.errors.NotFound)) throw error;
    throw new BackupError(
      `There is no ${DATABASE_FILE} in ${dataDir}: set DATA_DIR to the site's data folder`,
    );
  }
}

async function assertFileIsNew(path: string): Promise<void> {
  try {
    await Deno.lstat(path);
  } catch (error) {
    if (error instanceof Deno.errors.NotFound) return;
    throw error;
  }
  throw new BackupError(`${path} already exists: choose another file name`);
}

/** Copies all files except the database. Returns the names of all files to pack. */
async function copyFilesExceptDatabase(
  dataDir: string,
  temporaryFolder: string,
): Promise<string[]> {
  const namesToPack: string[] = [];
  for (const name of DATA_FOLDER_FILES) {
    if (name !== DATABASE_FILE) {
      try {
        await Deno.copyFile(`${dataDir}/${name}`, `${temporaryFolder}/${name}`);
      } catch (error) {
        // A new data folder has no keys and no token until a site uses it.
        if (error instanceof Deno.errors.NotFound) continue;
        throw error;
      }
    }
    namesToPack.push(name);
  }
  return namesToPack;
}

/** The copies get the default mode, since another user may build or run the site. */
export async function copyFiles(paths: readonly string[], from: string, to: string): Promise<void> {
  for (const path of paths) {
    const bytes = await Deno.readFile(`${from}/${path}`);
    await Deno.mkdir(dirname(`${to}/${path}`), { recursive: true });
    await Deno.writeFile(`${to}/${path}`, bytes, { createNew: true });
  }
}

/** Writes a folder's entries to the disk: only then does a renamed file survive a power failure. */
export async function flushFolderToDisk(folder: string): Promise<void> {
  const folderHandle = await Deno.open(folder);
  try {
    await folderHandle.sync();
  } finally {
    folderHandle.close();
  }
}
