import {
  calculateJwkThumbprint,
  exportJWK,
  exportPKCS8,
  generateKeyPair,
  importPKCS8,
  type JWK,
  type JWTPayload,
  SignJWT,
} from "jose";
import { LTI_KEY_FILE } from "@/server/data_files.ts";
import { openSecretFile } from "@/server/http/secret_file.ts";
import { StartError } from "../start_error.ts";

/** The site's key pair for signing messages to learning platforms. */
export interface LtiKey {
  /** The public key in the format that platforms read (RFC 7517). */
  readonly publicKeys: { readonly keys: readonly JWK[] };
  /** Signs claims as a JSON Web Token that expires after some seconds. */
  sign(claims: JWTPayload, lifetimeSeconds: number): Promise<string>;
}

/** All platforms support this algorithm (1EdTech Security Framework 1.0, section 5.1). */
const SIGNATURE_ALGORITHM = "RS256";

/** Opens the key of a data folder. The first call creates it. */
export async function openLtiKey(dataDir: string): Promise<LtiKey> {
  const path = `${dataDir}/${LTI_KEY_FILE}`;
  const pem = await openSecretFile(path, async () => {
    const { privateKey } = await generateKeyPair(SIGNATURE_ALGORITHM, { extractable: true });
    return new TextEncoder().encode(await exportPKCS8(privateKey));
  });
  const options = { extractable: true };
  const key = await importPKCS8(new TextDecoder().decode(pem), SIGNATURE_ALGORITHM, options)
    .catch((cause) => {
      throw new StartError(
        `Cannot use ${path}: it is not a private key. Restore it from a backup, or delete it to ` +
          "get a new key, which learning platforms then have to fetch.",
        { cause },
      );
    });
  const { kty, n, e } = await exportJWK(key);
  const keyId = await calculateJwkThumbprint({ kty, n, e });
  return {
    publicKeys: { keys: [{ kty, n, e, kid: keyId, alg: SIGNATURE_ALGORITHM, use: "sig" }] },
    sign(claims, lifetimeSeconds) {
      const nowSeconds = Math.floor(Date.now() / 1000);
      return new SignJWT({
        ...claims,
        iat: nowSeconds,
        exp: nowSeconds + lifetimeSeconds,
        jti: crypto.randomUUID(),
      })
        .setProtectedHeader({ alg: SIGNATURE_ALGORITHM, kid: keyId, typ: "JWT" })
        .sign(key);
    },
  };
}
