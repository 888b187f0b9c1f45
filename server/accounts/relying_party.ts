import type { AccountContext } from "./account_context.ts";

/**
 * The site that a passkey belongs to, which WebAuthn calls the relying party. A passkey is only
 * valid for one domain.
 */
export interface RelyingParty {
  /** Origin, such as `https://truthlab.example.org`. */
  readonly origin: string;
  /** Host name of the site, which passkeys are bound to. */
  readonly domain: string;
}

/** Returns origin and domain of the site, as this visitor's browser sees them. */
export function relyingPartyOf({ req, state }: AccountContext): RelyingParty {
  const origin = state.services.clientInfo.readOrigin(req);
  return { origin, domain: new URL(origin).hostname };
}
