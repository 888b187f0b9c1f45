import type { PlatformTable } from "@/server/db/platform_tables.ts";
import { type PlatformClient, PlatformError, readPlatformJson } from "./platform_client.ts";
import type { LtiKey } from "./lti_key.ts";
import { readJsonText, toJsonObject } from "./claims.ts";

interface PlatformToken {
  readonly text: string;
  readonly usableUntilMs: number;
}

/** Safety margin: the site stops using an access token this long before it expires. */
const EXPIRY_MARGIN_MS = 60_000;

interface ServiceOptions {
  readonly key: LtiKey;
  readonly client: PlatformClient;
}

/** Sends a request with an access token for one scope. Throws PlatformError. */
export type SendRequest = (
  platform: PlatformTable,
  scope: string,
  url: string,
  init: { readonly method?: string; readonly headers: HeadersInit; readonly body?: string },
) => Promise<Response>;

/** The platform withholds a permission, in all courses. */
export class ScopeRefusal extends PlatformError {}

export function createRequestSender(options: ServiceOptions): SendRequest {
  const tokens = new Map<string, PlatformToken>();
  const send: SendRequest = async (platform, scope, url, init) => {
    const cacheKey = `${platform.id} ${scope}`;
    const cachedToken = tokens.get(cacheKey);
    const token = cachedToken !== undefined && cachedToken.usableUntilMs > Date.now()
      ? cachedToken
      : await requestToken(options, platform, scope).catch(throwTokenError);
    tokens.set(cacheKey, token);
    const headers = new Headers(init.headers);
    headers.set("Authorization", `Bearer ${token.text}`);
    try {
      return await options.client.send(url, { ...init, headers });
    } catch (error) {
      if (!(error instanceof PlatformError) || error.status !== 401) throw error;
      tokens.delete(cacheKey);
      if (token !== cachedToken) throw error;
      // The platform may have revoked the token, so try a new one.
      return await send(platform, scope, url, init);
    }
  };
  return send;
}

/** A refused scope stops only the requests that need it. A failure to sign in stops all. */
function throwTokenError(error: unknown): never {
  if (!(error instanceof PlatformError)) throw error;
  const { isOutage, status = 0, message } = error;
  if (!isOutage && [400, 401, 403].includes(status) && !/invalid_(client|grant)/.test(message)) {
    const Refusal = /scope/i.test(message) ? ScopeRefusal : PlatformError;
    throw new Refusal(`No permission: ${message}`, { status: 403 });
  }
  const options = { isOutage: true, retryAfterMs: error.retryAfterMs };
  throw new PlatformError(`No access token: ${error.message}`, options);
}

/** Requests an access token (1EdTech Security Framework 1.0, section 4.1). */
async function requestToken(
  { key, client }: ServiceOptions,
  { client_id, token_url, token_audience }: PlatformTable,
  scope: string,
): Promise<PlatformToken> {
  const assertion = await key.sign({
    iss: client_id,
    sub: client_id,
    aud: token_audience ?? token_url,
  }, 300);
  const response = await client.send(token_url, {
    method: "POST",
    body: new URLSearchParams({
      grant_type: "client_credentials",
      client_assertion_type: "urn:ietf:params:oauth:client-assertion-type:jwt-bearer",
      client_assertion: assertion,
      scope,
    }),
  });
  const answer = toJsonObject(await readPlatformJson(response));
  const text = readJsonText(answer, "access_token");
  if (text === undefined) throw new PlatformError("The platform sent no access token");
  const lifetimeSeconds = Number(answer?.expires_in) || 0;
  return { text, usableUntilMs: Date.now() + lifetimeSeconds * 1000 - EXPIRY_MARGIN_MS };
}
