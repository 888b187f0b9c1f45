/**
 * The instructor's token makes whoever enters it an owner, once. The first start prints one, and
 * `truthlab token` replaces it. Only its hash is stored: with 192 random bits, a plain one is enough.
 */
import { sha256 } from "@/files/hash_files.ts";
import { INSTRUCTOR_TOKEN_FILE } from "@/server/data_files.ts";
import type { Database } from "@/server/db/schema.ts";
import { createSecretFile } from "@/server/http/secret_file.ts";
import { markTicketUsed } from "@/server/http/tickets.ts";
import { canAnyOwnerSignIn } from "./account_queries.ts";

export const TOKEN_LIFETIME_MINUTES = 30;

interface StoredToken {
  readonly hash: string;
  /** Undefined for a site's first token, which works until an owner has another way to sign in. */
  readonly untilMs?: number;
}

/** Replaces the instructor's token with one that expires. */
export async function createInstructorToken(
  dataDir: string,
  nowMs: number = Date.now(),
): Promise<string> {
  const token = generateToken();
  const text = `${await sha256(token)} ${nowMs + TOKEN_LIFETIME_MINUTES * 60_000}`;
  const path = `${dataDir}/${INSTRUCTOR_TOKEN_FILE}`;
  const temporaryPath = `${path}.${crypto.randomUUID()}`;
  await Deno.writeTextFile(temporaryPath, text, { mode: 0o600, createNew: true });
  await Deno.rename(temporaryPath, path);
  return token;
}

/**
 * Creates a site's first token. Returns undefined if there is one already, or if it would not work.
 * If several processes start at once, only one of them creates it.
 */
export async function createFirstInstructorToken(
  db: Database,
  dataDir: string,
): Promise<string | undefined> {
  if (await readInstructorToken(dataDir) !== undefined) return undefined;
  const token = generateToken();
  const hash = new TextEncoder().encode(await sha256(token));
  const isCreated = await createSecretFile(`${dataDir}/${INSTRUCTOR_TOKEN_FILE}`, hash);
  return isCreated && !await canAnyOwnerSignIn(db) ? token : undefined;
}

function generateToken(): string {
  return `teach-${crypto.getRandomValues(new Uint8Array(24)).toBase64({ alphabet: "base64url" })}`;
}

/** Reads what is stored of the latest token, even if it no longer works. */
export async function readInstructorToken(dataDir: string): Promise<StoredToken | undefined> {
  try {
    const text = await Deno.readTextFile(`${dataDir}/${INSTRUCTOR_TOKEN_FILE}`);
    const [hash, expiry] = text.trim().split(" ");
    return { hash, untilMs: expiry === undefined ? undefined : Number(expiry) };
  } catch (error) {
    if (error instanceof Deno.errors.NotFound) return undefined;
    throw error;
  }
}

/** Uses up a token. Returns false if it has been used before, or has stopped working. */
export async function redeemInstructorToken(
  db: Database,
  { hash, untilMs }: StoredToken,
  nowMs: number,
): Promise<boolean> {
  const isValid = untilMs === undefined ? !await canAnyOwnerSignIn(db) : nowMs < untilMs;
  const ticket = { id: hash, until_ms: untilMs ?? Number.MAX_SAFE_INTEGER };
  return isValid && await markTicketUsed(db, ticket, nowMs);
}
