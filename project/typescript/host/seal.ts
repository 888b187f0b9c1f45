/**
 * Any user of this machine can connect to a node, or take its port while it's down. So packets are
 * encrypted and signed with the cluster's secret. A stranger can at most deliver one again, to the
 * same node, and your programs already cope with duplicates.
 */
import { Buffer } from "node:buffer";
import { createCipheriv, createDecipheriv, randomBytes } from "node:crypto";

const NONCE_BYTES = 12;
const TAG_BYTES = 16;

export function seal(packet: Buffer, secret: Buffer, to: string): Buffer {
  const nonce = randomBytes(NONCE_BYTES);
  const cipher = createCipheriv("aes-256-gcm", secret, nonce).setAAD(Buffer.from(to));
  return Buffer.concat([nonce, cipher.update(packet), cipher.final(), cipher.getAuthTag()]);
}

/** Returns undefined unless the bytes were sealed with this secret, and for this node. */
export function unseal(bytes: Buffer, secret: Buffer, to: string): Buffer | undefined {
  if (bytes.length < NONCE_BYTES + TAG_BYTES) return undefined;
  const decipher = createDecipheriv("aes-256-gcm", secret, bytes.subarray(0, NONCE_BYTES));
  decipher.setAAD(Buffer.from(to)).setAuthTag(bytes.subarray(-TAG_BYTES));
  const packet = decipher.update(bytes.subarray(NONCE_BYTES, -TAG_BYTES));
  try {
    return Buffer.concat([packet, decipher.final()]);
  } catch {
    return undefined;
  }
}
