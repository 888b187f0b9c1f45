/**
 * Fingerprints of token sequences: Schleimer, Wilkerson and Aiken, "Winnowing: Local Algorithms for
 * Document Fingerprinting", SIGMOD 2003. Hashes every run of NOISE_THRESHOLD tokens, and selects
 * the smallest hash in each window of WINDOW_SIZE consecutive hashes. If several are equal, it
 * selects the rightmost.
 */

/** Noise threshold k of the paper: shorter matches are never reported. */
export const NOISE_THRESHOLD = 10;
/** Guarantee threshold t of the paper: matches of at least this many tokens are always found. */
export const GUARANTEE_THRESHOLD = 20;
const WINDOW_SIZE = GUARANTEE_THRESHOLD - NOISE_THRESHOLD + 1;

export interface Fingerprint {
  /** Hash of NOISE_THRESHOLD tokens, from 0 to 2^32 - 1. */
  readonly hash: number;
  /** Index of the first of these tokens. */
  readonly at: number;
}

/** Returns the fingerprints of a token sequence, in order. */
export function winnow(kinds: readonly string[]): Fingerprint[] {
  const hashes = hashTokenRuns(kinds);
  const fingerprints: Fingerprint[] = [];
  // Texts shorter than the window still get one fingerprint.
  const lastStart = Math.max(0, hashes.length - WINDOW_SIZE);
  for (let start = 0; start <= lastStart && hashes.length > 0; start++) {
    const at = indexOfRightmostMinimum(hashes, start, Math.min(start + WINDOW_SIZE, hashes.length));
    if (fingerprints.at(-1)?.at !== at) fingerprints.push({ hash: hashes[at], at });
  }
  return fingerprints;
}

/** Hashes every run of NOISE_THRESHOLD tokens. Equal runs have equal hashes. */
export function hashTokenRuns(kinds: readonly string[]): number[] {
  const kindHashes = kinds.map(hashText);
  const hashes: number[] = [];
  for (let start = 0; start + NOISE_THRESHOLD <= kindHashes.length; start++) {
    let hash = 0;
    for (let place = start; place < start + NOISE_THRESHOLD; place++) {
      hash = Math.imul(hash ^ kindHashes[place], 0x01000193);
      hash = (hash << 13) | (hash >>> 19);
    }
    hashes.push(mixHashBits(hash));
  }
  return hashes;
}

/** Computes a 32-bit FNV-1a hash (http://www.isthe.com/chongo/tech/comp/fnv/). */
function hashText(text: string): number {
  let hash = 0x811c9dc5;
  for (let index = 0; index < text.length; index++) {
    hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  }
  return hash;
}

/**
 * Mixes the bits like MurmurHash3, so that every hash is equally likely to be the smallest of a
 * window.
 */
function mixHashBits(hash: number): number {
  let mixed = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
  return (mixed ^ (mixed >>> 16)) >>> 0;
}

function indexOfRightmostMinimum(hashes: readonly number[], from: number, to: number): number {
  let minimumIndex = from;
  for (let at = from + 1; at < to; at++) {
    if (hashes[at] <= hashes[minimumIndex]) minimumIndex = at;
  }
  return minimumIndex;
}
