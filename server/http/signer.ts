import { createHmac } from "node:crypto";
import { SIGNING_KEY_FILE } from "@/server/data_files.ts";
import { StartError } from "../start_error.ts";
import { openSecretFile } from "./secret_file.ts";

/** Signs short texts such as cookie values. */
export interface Signer {
  /** Returns the text with its signature, using only characters that are allowed in cookies. */
  sign(text: string): Promise<string>;
  /** Returns the original text, or undefined if the signature is invalid. */
  verify(signed: string): Promise<string | undefined>;
  /** Returns a keyed hash of a text, which does not reveal the text. */
  digest(text: string): string;
}

const KEY_BYTES = 32;
const HMAC_ALGORITHM = { name: "HMAC", hash: "SHA-256" };

/**
 * Opens the signer of a data folder. The first call creates the key, which only its owner can read.
 */
export async function openSigner(dataDir: string): Promise<Signer> {
  const path = `${dataDir}/${SIGNING_KEY_FILE}`;
  const bytes = await openSecretFile(
    path,
    () => Promise.resolve(crypto.getRandomValues(new Uint8Array(KEY_BYTES))),
  );
  if (bytes.length !== KEY_BYTES) {
    throw new StartError(
      `Cannot use ${path}: expected ${KEY_BYTES} bytes, got ${bytes.length}. Restore it from a ` +
        "backup, or delete it to get a new key. With a new key, learners without an account lose " +
        "access to their submissions, and the unsubscribe links in sent e-mails stop working.",
    );
  }
  return await createSigner(bytes);
}

export async function createSigner(secret: Uint8Array<ArrayBuffer>): Promise<Signer> {
  const key = await crypto.subtle.importKey("raw", secret, HMAC_ALGORITHM, false, [
    "sign",
    "verify",
  ]);
  const encoder = new TextEncoder();
  return {
    async sign(text) {
      const mac = await crypto.subtle.sign(HMAC_ALGORITHM, key, encoder.encode(text));
      return `${text}.${new Uint8Array(mac).toBase64({ alphabet: "base64url" })}`;
    },
    async verify(signed) {
      const dotIndex = signed.lastIndexOf(".");
      if (dotIndex < 0) return undefined;
      const text = signed.slice(0, dotIndex);
      try {
        const mac = Uint8Array.fromBase64(signed.slice(dotIndex + 1), { alphabet: "base64url" });
        // Compares in constant time.
        const isValid = await crypto.subtle.verify(HMAC_ALGORITHM, key, mac, encoder.encode(text));
        return isValid ? text : undefined;
      } catch {
        return undefined;
      }
    },
    digest(text) {
      // Add a prefix, so that a digest is never a valid signature. Compute it synchronously, since
      // passing it to another thread would take longer than the work itself.
      return createHmac("sha256", secret).update(`digest of ${text}`).digest("base64url");
    },
  };
}
