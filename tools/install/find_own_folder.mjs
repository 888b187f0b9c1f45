/** Finds the folder with a host's own exercises. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";

/** File in the data folder, with the path that the site last took its own exercises from. */
const LAST_FOLDER_FILE = "exercises-dir.txt";

/**
 * Returns EXERCISES_DIR, or else the folder that a restore has filled, or undefined.
 *
 * @param {string} dataDir
 */
export function findOwnFolder(dataDir) {
  if (process.env.EXERCISES_DIR) return resolve(process.env.EXERCISES_DIR);
  return existsSync(locateRestored(dataDir)) ? locateRestored(dataDir) : undefined;
}

/**
 * Returns the folder for a backup or a restore. They often run in a shell that lacks the settings
 * of the service.
 *
 * @param {string} dataDir
 */
export function findOwnFolderForBackup(dataDir) {
  if (process.env.EXERCISES_DIR) return resolve(process.env.EXERCISES_DIR);
  const file = join(dataDir, LAST_FOLDER_FILE);
  return existsSync(file) ? readFileSync(file, "utf8") : locateRestored(dataDir);
}

/**
 * @param {string} dataDir
 * @param {string} own
 */
export function rememberOwnFolder(dataDir, own) {
  try {
    mkdirSync(dataDir, { recursive: true, mode: 0o700 });
    writeFileSync(join(dataDir, LAST_FOLDER_FILE), own);
  } catch {
    // The site reports a data folder that it cannot write to.
  }
}

/**
 * See OWN_EXERCISES_FOLDER in `server/backups/manifest.ts`.
 *
 * @param {string} dataDir
 */
function locateRestored(dataDir) {
  return resolve(dataDir, "own-exercises");
}
