import { sha256 } from "@/files/hash_files.ts";
import { createSecretFile } from "@/server/http/secret_file.ts";

/** Name of the file in the data folder that contains the hash of the instructor token. */
export const INSTRUCTOR_TOKEN_FILE = "instructor.sha256";

/**
 * Creates a new instructor token, which gives access to /teach. The old one becomes invalid. Only
 * the hash is stored. The token has 192 random bits, so a plain hash is enough.
 */
export async function createInstructorToken(dataDir: string): Promise<string> {
  const token = generateToken();
  const path = `${dataDir}/${INSTRUCTOR_TOKEN_FILE}`;
  const temporaryPath = `${path}.${crypto.randomUUID()}`;
  await Deno.writeTextFile(temporaryPath, await sha256(token), { mode: 0o600, createNew: true });
  await Deno.rename(temporaryPath, path);
  return token;
}

/**
 * Creates the first instructor token. Returns undefined if there is one already. If several
 * processes start at once, only one of them creates it.
 */
export async function createFirstInstructorToken(dataDir: string): Promise<string | undefined> {
  if (await readInstructorTokenHash(dataDir) !== undefined) return undefined;
  const token = generateToken();
  const hash = new TextEncoder().encode(await sha256(token));
  return await createSecretFile(`${dataDir}/${INSTRUCTOR_TOKEN_FILE}`, hash) ? token : undefined;
}

function generateToken(): string {
  return `teach-${crypto.getRandomValues(new Uint8Array(24)).toBase64({ alphabet: "base64url" })}`;
}

/** Returns the hash of the current instructor token, or undefined if there is none yet. */
export async function readInstructorTokenHash(dataDir: string): Promise<string | undefined> {
  try {
    return (await Deno.readTextFile(`${dataDir}/${INSTRUCTOR_TOKEN_FILE}`)).trim();
  } catch (error) {
    if (error instanceof Deno.errors.NotFound) return undefined;
    throw error;
  }
}

export async function isInstructorToken(dataDir: string, token: string): Promise<boolean> {
  // Comparing hashes takes constant time, so it reveals nothing about the token.
  return await readInstructorTokenHash(dataDir) === await sha256(token.trim());
}
