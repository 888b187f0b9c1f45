/** Encrypts answers, which may contain a session cookie, a token or a private page. */
import { Buffer } from "node:buffer";
import { createCipheriv, createDecipheriv, randomBytes } from "node:crypto";
import { deflateRawSync, inflateRawSync } from "node:zlib";

interface AnswerHead {
  readonly status: number;
  readonly headers: [string, string][];
}

const CIPHER = "aes-256-gcm";
const NONCE_BYTES = 12;
const TAG_BYTES = 16;

/** Returns an answer as compressed and encrypted text. The answer can still be sent afterwards. */
export async function sealAnswer(answer: Response, secret: Uint8Array): Promise<string> {
  const head: AnswerHead = { status: answer.status, headers: [...answer.headers] };
  const body = await answer.clone().bytes();
  const plain = Buffer.concat([Buffer.from(`${JSON.stringify(head)}\n`), body]);
  const nonce = randomBytes(NONCE_BYTES);
  const cipher = createCipheriv(CIPHER, secret, nonce);
  const encrypted = [cipher.update(deflateRawSync(plain, { level: 1 })), cipher.final()];
  return Buffer.concat([nonce, cipher.getAuthTag(), ...encrypted]).toString("base64");
}

/** Restores the answer from the result of `sealAnswer`. */
export function openAnswer(sealed: string, secret: Uint8Array): Response {
  const bytes = Buffer.from(sealed, "base64");
  const decipher = createDecipheriv(CIPHER, secret, bytes.subarray(0, NONCE_BYTES));
  decipher.setAuthTag(bytes.subarray(NONCE_BYTES, NONCE_BYTES + TAG_BYTES));
  const decrypted = [decipher.update(bytes.subarray(NONCE_BYTES + TAG_BYTES)), decipher.final()];
  const plain = inflateRawSync(Buffer.concat(decrypted));
  const headEnd = plain.indexOf("\n");
  const head: AnswerHead = JSON.parse(plain.subarray(0, headEnd).toString());
  const body = new Uint8Array(plain.subarray(headEnd + 1));
  return new Response(body.length === 0 ? null : body, head);
}
