import { createHash } from "node:crypto";
import { createTarPacker } from "modern-tar";
import { BACKUP_MANIFEST_FILE, type BackupEntry, type BackupManifest } from "./manifest.ts";

/**
 * File mode of backups and restored files. Only their owner can read them, since they contain the
 * key that signs cookies.
 */
const PRIVATE_FILE_MODE = 0o600;

/**
 * Packs the files of a folder into a new archive, starting with the manifest. Returns when it is on
 * disk.
 */
export async function packBackup(
  path: string,
  { folder, manifest }: { readonly folder: string; readonly manifest: BackupManifest },
): Promise<void> {
  const { readable, controller } = createTarPacker();
  const writeEntries = async () => {
    const mtime = new Date(manifest.createdAt);
    const text = new TextEncoder().encode(`${JSON.stringify(manifest, null, 2)}\n`);
    const header = { type: "file", mode: PRIVATE_FILE_MODE, mtime } as const;
    const manifestStream = controller.add({
      ...header,
      name: BACKUP_MANIFEST_FILE,
      size: text.length,
    });
    await new Blob([text]).stream().pipeTo(manifestStream);
    for (const { name, bytes } of manifest.files) {
      const file = await Deno.open(`${folder}/${name}`);
      await file.readable.pipeTo(controller.add({ ...header, name, size: bytes }));
    }
    controller.finalize();
  };
  const packing = writeEntries().catch((error) => controller.error(error));
  await writePrivateFile(path, readable);
  await packing;
}

/** Writes a new file that only its owner can read. Returns when it is on disk. */
export async function writePrivateFile(
  path: string,
  data: ReadableStream<Uint8Array>,
): Promise<void> {
  await Deno.writeFile(path, data, { createNew: true, mode: PRIVATE_FILE_MODE });
  const file = await Deno.open(path);
  try {
    await file.sync();
  } finally {
    file.close();
  }
}

/** Returns size and checksum of a file for the manifest. */
export async function checksumFile(folder: string, name: string): Promise<BackupEntry> {
  const hash = createHash("sha256");
  let bytes = 0;
  for await (const chunk of (await Deno.open(`${folder}/${name}`)).readable) {
    hash.update(chunk);
    bytes += chunk.length;
  }
  return { name, bytes, sha256: hash.digest("hex") };
}
