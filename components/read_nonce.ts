/**
 * Returns the nonce that the page's Content Security Policy requires for styles. On the server it
 * is "", and Fresh fills it in.
 */
export function readNonce(): string {
  return globalThis.document?.querySelector<HTMLScriptElement>("script[nonce]")?.nonce ?? "";
}
