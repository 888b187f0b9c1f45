import { dirname } from "node:path";
import { createTarDecoder, type ParsedTarEntry } from "modern-tar";
import { BackupError } from "@/server/backups/backup_error.ts";
import {
  BACKUP_FORMAT_VERSION,
  BACKUP_MANIFEST_FILE,
  type BackupManifest,
  DATA_FOLDER_FILES,
  FORMAT_WITHOUT_EXERCISES,
  OWN_EXERCISES_FOLDER,
} from "@/server/backups/manifest.ts";
import { checksumFile, writePrivateFile } from "@/server/backups/pack_backup.ts";
import { DATABASE_FILE } from "@/server/data_files.ts";

/** Maximum size of the manifest. If it is larger, the file is not a backup. */
const MANIFEST_BYTES_MAX = 10_000_000;
/** No part of the path begins with a period, so it cannot lead out of the folder. */
const EXERCISE_FILE = new RegExp(
  `^${OWN_EXERCISES_FOLDER}/(?:exercises|graders|solutions)(?:/[^./][^/]*)+$`,
);

/**
 * Unpacks an archive into a folder, and checks every byte.
 *
 * @throws BackupError if anything is missing, damaged or unknown.
 */
export async function unpackBackup(path: string, folder: string): Promise<BackupManifest> {
  const archive = await readArchive(path);
  let manifest: BackupManifest | undefined;
  try {
    for await (const entry of archive.pipeThrough(createTarDecoder({ strict: true }))) {
      if (manifest === undefined) manifest = await readManifest(path, entry);
      else await unpackFile(path, { entry, manifest, folder });
    }
  } catch (error) {
    if (error instanceof BackupError) throw error;
    // Do not report a full disk as a damaged archive.
    if (error instanceof Error && "code" in error && error.code === "ENOSPC") throw error;
    throw createDamageError(path, (error as Error).message.replace(/\.$/, ""), error);
  }
  if (manifest === undefined) throw createDamageError(path, "it is empty");
  for (const { name, bytes, sha256 } of manifest.files) {
    const actualFile = await checksumFile(folder, name).catch(() => undefined);
    if (actualFile === undefined) throw createDamageError(path, `${name} is missing`);
    if (actualFile.bytes !== bytes || actualFile.sha256 !== sha256) {
      throw createDamageError(path, `the checksum of ${name} is wrong`);
    }
  }
  return manifest;
}

/** The first two bytes of a gzip file (RFC 1952). */
const GZIP_MAGIC = [0x1f, 0x8b];

/** Returns the content of an archive. Operators often compress theirs with gzip. */
async function readArchive(path: string): Promise<ReadableStream<Uint8Array>> {
  const file = await openArchive(path);
  const start = new Uint8Array(GZIP_MAGIC.length);
  // A pipe cannot be read twice.
  if ((await file.stat()).isFile) {
    await file.read(start);
    await file.seek(0, Deno.SeekMode.Start);
  }
  const isCompressed = GZIP_MAGIC.every((byte, index) => start[index] === byte);
  return isCompressed ? file.readable.pipeThrough(new DecompressionStream("gzip")) : file.readable;
}

async function openArchive(path: string): Promise<Deno.FsFile> {
  try {
    if ((await Deno.stat(path)).isDirectory) throw new BackupError(`${path} is a folder`);
    return await Deno.open(path);
  } catch (error) {
    if (error instanceof Deno.errors.NotFound) throw new BackupError(`There is no file ${path}`);
    if (error instanceof Deno.errors.PermissionDenied) {
      throw new BackupError(`This user may not read ${path}: give the file to the site's user`);
    }
    throw error;
  }
}

async function readManifest(
  path: string,
  { header, body }: ParsedTarEntry,
): Promise<BackupManifest> {
  if (header.name !== BACKUP_MANIFEST_FILE || header.size > MANIFEST_BYTES_MAX) {
    throw new BackupError(`${path} is not a backup of Truthlab: it has no ${BACKUP_MANIFEST_FILE}`);
  }
  const manifest: BackupManifest = await new Response(body).json();
  if (manifest.format !== FORMAT_WITHOUT_EXERCISES && manifest.format !== BACKUP_FORMAT_VERSION) {
    throw new BackupError(
      `${path} has format ${manifest.format}, but this version reads format ${BACKUP_FORMAT_VERSION}: update Truthlab`,
    );
  }
  const names = manifest.files.map(({ name }) => name);
  if (!names.includes(DATABASE_FILE)) throw createDamageError(path, `${DATABASE_FILE} is missing`);
  const unknownFile = names.find((name) =>
    !DATA_FOLDER_FILES.includes(name) && !EXERCISE_FILE.test(name)
  );
  if (unknownFile !== undefined) {
    throw createDamageError(path, `it lists the unknown file ${unknownFile}`);
  }
  return manifest;
}

async function unpackFile(
  path: string,
  { entry, manifest, folder }: {
    readonly entry: ParsedTarEntry;
    readonly manifest: BackupManifest;
    readonly folder: string;
  },
): Promise<void> {
  const { name, type, size } = entry.header;
  const listedFile = manifest.files.find((file) => file.name === name);
  if (type !== "file" || listedFile === undefined) {
    throw createDamageError(path, `it contains ${name}, which is not in its manifest`);
  }
  // Check the size before writing, so that a malicious archive cannot fill the disk.
  if (size !== listedFile.bytes) {
    throw createDamageError(
      path,
      `${name} has ${size} bytes instead of ${listedFile.bytes}`,
    );
  }
  await Deno.mkdir(dirname(`${folder}/${name}`), { recursive: true });
  await writePrivateFile(`${folder}/${name}`, entry.body);
  // The data folder is private. A host may copy exercises out of it, for another user to read.
  if (EXERCISE_FILE.test(name)) await Deno.chmod(`${folder}/${name}`, 0o644);
}

function createDamageError(path: string, problem: string, cause?: unknown): BackupError {
  return new BackupError(`${path} is damaged: ${problem}. Use another backup`, { cause });
}
