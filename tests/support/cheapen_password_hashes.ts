import crypto from "node:crypto";

const { scrypt } = crypto;
/** Tests of outdated hashes compute them by themselves, with at most this cost. */
const COST_MAX = 1_024;

/**
 * Makes password hashes about a hundred times cheaper until the result is disposed of. Such a hash
 * is not valid afterward, or in another process.
 */
export function cheapenPasswordHashes(): Disposable {
  const previous = crypto.scrypt;
  Object.assign(crypto, { scrypt: computeCheapKey });
  return { [Symbol.dispose]: () => void (crypto.scrypt = previous) };
}

function computeCheapKey(
  ...[password, salt, length, options, done]: Parameters<typeof scrypt>
): void {
  scrypt(password, salt, length, { ...options, N: Math.min(options.N!, COST_MAX), p: 1 }, done);
}
