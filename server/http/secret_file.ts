import { dirname } from "node:path";

/** Reads a file with a secret. The first call creates it, and only its owner can read it. */
export async function openSecretFile(
  path: string,
  createSecret: () => Promise<Uint8Array<ArrayBuffer>>,
): Promise<Uint8Array<ArrayBuffer>> {
  const existingSecret = await readIfExists(path);
  if (existingSecret !== undefined) return existingSecret;
  const bytes = await createSecret();
  return await createSecretFile(path, bytes) ? bytes : await Deno.readFile(path);
}

/**
 * Creates a file that only its owner can read, or returns false if it exists. If several processes
 * try at once, one succeeds, and none sees an incomplete file.
 */
export async function createSecretFile(path: string, bytes: Uint8Array): Promise<boolean> {
  const temporaryPath = `${path}.${crypto.randomUUID()}`;
  await Deno.writeFile(temporaryPath, bytes, { mode: 0o600, createNew: true });
  try {
    await Deno.link(temporaryPath, path);
    return true;
  } catch (error) {
    if (error instanceof Deno.errors.AlreadyExists) return false;
    // Not every file system has hard links. Renaming would replace a file, so it needs a lock.
    using folder = await Deno.open(dirname(path));
    await folder.lock(true);
    if (await readIfExists(path) !== undefined) return false;
    await Deno.rename(temporaryPath, path);
    return true;
  } finally {
    // The file is gone if it was renamed.
    await Deno.remove(temporaryPath).catch(() => {});
  }
}

async function readIfExists(path: string): Promise<Uint8Array<ArrayBuffer> | undefined> {
  try {
    return await Deno.readFile(path);
  } catch (error) {
    if (error instanceof Deno.errors.NotFound) return undefined;
    throw error;
  }
}
