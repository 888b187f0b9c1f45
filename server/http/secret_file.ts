/** Reads a file with a secret. The first call creates it, and only its owner can read it. */
export async function openSecretFile(
  path: string,
  createSecret: () => Promise<Uint8Array<ArrayBuffer>>,
): Promise<Uint8Array<ArrayBuffer>> {
  const existingSecret = await readIfExists(path);
  if (existingSecret !== undefined) return existingSecret;
  const bytes = await createSecret();
  // Create a temporary file and link it: if two processes start at once, only one secret is kept.
  const temporaryPath = `${path}.${crypto.randomUUID()}`;
  await Deno.writeFile(temporaryPath, bytes, { mode: 0o600, createNew: true });
  try {
    await Deno.link(temporaryPath, path);
    return bytes;
  } catch (error) {
    const keptSecret = await readIfExists(path);
    if (keptSecret === undefined) throw error;
    return keptSecret;
  } finally {
    await Deno.remove(temporaryPath);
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
