import { Buffer } from "node:buffer";
import crypto, { type ScryptOptions, timingSafeEqual } from "node:crypto";
import { promisify } from "node:util";

/** Cost of one guess: 32 MiB and three rounds (OWASP, Password Storage Cheat Sheet, scrypt). */
const SCRYPT_COST = { N: 2 ** 15, r: 8, p: 3 } as const;
const KEY_BYTES = 32;
const HASH_FORMAT = /^scrypt(\$\d+){3}\$[\w+/]+=*\$[\w+/]{43}=$/;
/** Maximum number of concurrent hashes: each needs 32 MB. */
const CONCURRENT_HASHES_MAX = 2;

/**
 * Compares a password with hashes of the form `scrypt$N$r$p$salt$key`, off the main thread. It takes
 * as long for no hash as for any number that share their cost and salt.
 *
 * @param newSalt is used if no hash has the current cost.
 * @returns the hashes that match, and the one to store. It shares the salt of the others.
 */
export async function checkPassword(
  password: string,
  hashes: readonly string[],
  newSalt: string,
): Promise<{ readonly matches: readonly string[]; readonly hash: string }> {
  const currentPrefix = `scrypt$${SCRYPT_COST.N}$${SCRYPT_COST.r}$${SCRYPT_COST.p}$`;
  // A damaged hash matches nothing, and must not keep its owner from replacing it.
  const intact = hashes.filter((hash) => HASH_FORMAT.test(hash));
  const settings = intact.map(readSetting);
  const newSetting = settings.find((setting) => setting.startsWith(currentPrefix)) ??
    currentPrefix + Buffer.from(newSalt).toString("base64");
  const computed = new Map<string, string>();
  for (const setting of new Set([newSetting, ...settings])) {
    const [, N, r, p, salt] = setting.split("$");
    const cost = { N: Number(N), r: Number(r), p: Number(p) };
    const key = await computeKey(password, Uint8Array.fromBase64(salt), cost);
    computed.set(setting, `${setting}$${key.toBase64()}`);
  }
  const matches = intact.filter((hash) =>
    timingSafeEqual(Buffer.from(hash), Buffer.from(computed.get(readSetting(hash))!))
  );
  return { matches, hash: computed.get(newSetting)! };
}

/** Returns a hash without its key. */
function readSetting(hash: string): string {
  return hash.slice(0, hash.lastIndexOf("$"));
}

/** Callbacks that start the waiting hashes, oldest first. */
const waitingStarts: (() => void)[] = [];
let runningHashCount = 0;

async function computeKey(
  password: string,
  salt: Uint8Array,
  cost: { readonly N: number; readonly r: number; readonly p: number },
): Promise<Uint8Array> {
  if (runningHashCount < CONCURRENT_HASHES_MAX) runningHashCount++;
  else await new Promise<void>((resolve) => waitingStarts.push(resolve));
  try {
    // Normalize, since the same characters can be encoded in several ways: RFC 8265, section 4.2.
    const text = password.normalize("NFC");
    // Looked up for each hash, since tests replace it with a cheaper one.
    const scrypt = promisify<string, Uint8Array, number, ScryptOptions, Uint8Array>(crypto.scrypt);
    return await scrypt(text, salt, KEY_BYTES, { ...cost, maxmem: 256 * cost.N * cost.r });
  } finally {
    // Start the next waiting hash. If there is none, one hash fewer is running.
    const startNext = waitingStarts.shift();
    if (startNext === undefined) runningHashCount--;
    else startNext();
  }
}
