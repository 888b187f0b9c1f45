import {
  DATABASE_FILE,
  INSTRUCTOR_TOKEN_FILE,
  LTI_KEY_FILE,
  SIGNING_KEY_FILE,
} from "@/server/data_files.ts";

/** The first file of a backup. It lists the other files with their checksums. */
export interface BackupManifest {
  readonly format: number;
  /** Time of the backup in UTC, in ISO 8601 format. */
  readonly createdAt: string;
  /** Version of Truthlab that created the backup. Missing in backups from before version 1.1. */
  readonly version?: string;
  /** Name of the last migration applied to the database. */
  readonly migration: string;
  readonly files: readonly BackupEntry[];
}

/** A file in a backup. */
export interface BackupEntry {
  readonly name: string;
  readonly bytes: number;
  /** SHA-256 checksum, in hexadecimal. */
  readonly sha256: string;
}

export const BACKUP_FORMAT_VERSION = 2;
/** The only format that releases up to 1.7.0 restore. They also reject files that they don't know. */
export const FORMAT_WITHOUT_EXERCISES = 1;
/** Folder with the host's own exercises, in a backup and in a restored data folder. */
export const OWN_EXERCISES_FOLDER = "own-exercises";
export const BACKUP_MANIFEST_FILE = "manifest.json";
/** Files of a data folder. The database comes last: once it exists, the folder is complete. */
export const DATA_FOLDER_FILES: readonly string[] = [
  SIGNING_KEY_FILE,
  LTI_KEY_FILE,
  INSTRUCTOR_TOKEN_FILE,
  DATABASE_FILE,
];
