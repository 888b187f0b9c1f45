import crypto, { randomBytes, type ScryptOptions, timingSafeEqual } from "node:crypto";
import { promisify } from "node:util";

/** Cost of one guess: 32 MiB and three rounds (OWASP, Password Storage Cheat Sheet, scrypt). */
const SCRYPT_COST = { N: 2 ** 15, r: 8, p: 3 } as const;
const SALT_BYTES = 16;
const KEY_BYTES = 32;
/** Maximum number of concurrent hashes: each needs 32 MB. */
const CONCURRENT_HASHES_MAX = 2;

/** Hashes a password off the main thread, as `scrypt$N$r$p$salt$key` in base64. */
export async function hashPassword(password: string): Promise<string> {
  const salt = randomBytes(SALT_BYTES);
  const key = await computeKey(password, salt, SCRYPT_COST);
  const { N, r, p } = SCRYPT_COST;
  return ["scrypt", N, r, p, salt.toBase64(), key.toBase64()].join("$");
}

/**
 * Hash to compare a password with if its account does not exist, so that the response time does not
 * reveal which accounts exist.
 */
let dummyHash: Promise<string> | undefined;

/**
 * Compares a password with a hash in constant time. Takes just as long if there is no hash because
 * the account does not exist. `isStale` is true if the hash has outdated cost parameters, and the
 * password should be hashed again.
 */
export async function verifyPassword(
  password: string,
  hash: string | undefined,
): Promise<{ readonly isCorrect: boolean; readonly isStale: boolean }> {
  const dummy = await (dummyHash ??= hashPassword(randomBytes(KEY_BYTES).toBase64()));
  const [, N, r, p, salt, key] = (hash ?? dummy).split("$");
  const cost = { N: Number(N), r: Number(r), p: Number(p) };
  const storedKey = Uint8Array.fromBase64(key);
  const computedKey = await computeKey(
    password,
    Uint8Array.fromBase64(salt),
    cost,
    storedKey.length,
  );
  const isCorrect = timingSafeEqual(computedKey, storedKey) && hash !== undefined;
  const isStale = cost.N !== SCRYPT_COST.N || cost.r !== SCRYPT_COST.r || cost.p !== SCRYPT_COST.p;
  return { isCorrect, isStale };
}

/** Callbacks that start the waiting hashes, oldest first. */
const waitingStarts: (() => void)[] = [];
let runningHashCount = 0;

async function computeKey(
  password: string,
  salt: Uint8Array,
  cost: { readonly N: number; readonly r: number; readonly p: number },
  length = KEY_BYTES,
): Promise<Uint8Array> {
  if (runningHashCount < CONCURRENT_HASHES_MAX) runningHashCount++;
  else await new Promise<void>((resolve) => waitingStarts.push(resolve));
  try {
    // Normalize, since the same characters can be encoded in several ways: RFC 8265, section 4.2.
    const text = password.normalize("NFC");
    // Looked up for each hash, since tests replace it with a cheaper one.
    const scrypt = promisify<string, Uint8Array, number, ScryptOptions, Uint8Array>(crypto.scrypt);
    return await scrypt(text, salt, length, { ...cost, maxmem: 256 * cost.N * cost.r });
  } finally {
    // Start the next waiting hash. If there is none, one hash fewer is running.
    const startNext = waitingStarts.shift();
    if (startNext === undefined) runningHashCount--;
    else startNext();
  }
}
