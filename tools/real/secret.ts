/**
 * The secret of a run's processes. Other users of the machine can connect to any port, and can take
 * that of a killed node. Without the secret, they can neither read nor forge a frame.
 */
import { Buffer } from "node:buffer";
import { createCipheriv, createDecipheriv, hash, randomBytes } from "node:crypto";

const CIPHER = "aes-256-gcm";
const [SECRET_BYTES, NONCE_BYTES, HEADER_BYTES] = [32, 12, 28];

export function createSecret(): string {
  return randomBytes(SECRET_BYTES).toString("hex");
}

/** Each receiver has a key of its own, so a frame that is passed on to another one is refused. */
export function deriveKey(secret: string, receiver: string): Buffer {
  return hash("sha256", `${receiver} ${secret}`, "buffer");
}

/** Returns a nonce, an authentication tag, and the encrypted content. */
export function encrypt(content: Uint8Array, key: Buffer): Buffer {
  const nonce = randomBytes(NONCE_BYTES);
  const cipher = createCipheriv(CIPHER, key, nonce);
  const parts = [cipher.update(content), cipher.final()];
  return Buffer.concat([nonce, cipher.getAuthTag(), ...parts]);
}

/** Returns undefined unless the bytes were encrypted with this key. */
export function decrypt(bytes: Buffer, key: Buffer): Buffer | undefined {
  if (bytes.length < HEADER_BYTES) return undefined;
  const decipher = createDecipheriv(CIPHER, key, bytes.subarray(0, NONCE_BYTES));
  decipher.setAuthTag(bytes.subarray(NONCE_BYTES, HEADER_BYTES));
  try {
    return Buffer.concat([decipher.update(bytes.subarray(HEADER_BYTES)), decipher.final()]);
  } catch {
    return undefined;
  }
}
