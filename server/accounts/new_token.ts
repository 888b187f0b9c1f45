/** Prefix of access tokens, by which secret scanners can recognize them. */
export const TOKEN_PREFIX = "truthlab_";

/**
 * Creates an access token with 256 random bits: too many to guess, so storing a plain hash is
 * enough.
 */
export function createAccessToken(): string {
  const random = crypto.getRandomValues(new Uint8Array(32));
  return TOKEN_PREFIX + random.toBase64({ alphabet: "base64url", omitPadding: true });
}

/** Matches the hash of an access token. */
export const TOKEN_HASH_PATTERN = /^[0-9a-f]{64}$/;

/**
 * Returns a short code for a program's new token. The program and the page that allows the token
 * both show it, so that learners can check that they allow their own program.
 */
export function createConfirmationCode(hash: string): string {
  return `${hash.slice(0, 4)}-${hash.slice(4, 8)}`.toUpperCase();
}
