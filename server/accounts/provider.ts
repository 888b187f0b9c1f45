import * as client from "openid-client";
import { HttpError } from "fresh";
import { relyingPartyOf } from "./relying_party.ts";
import type { AccountContext } from "./account_context.ts";

/** Settings for an OpenID Connect provider: see docs/accounts.md. */
export interface ProviderSettings {
  readonly issuer: string;
  readonly clientId: string;
  readonly clientSecret: string;
  /** Label of the sign-in button. */
  readonly name: string;
  /** Hosts that the site may contact. Some providers use other hosts for keys and tokens. */
  readonly hosts: readonly string[];
}

/**
 * Secrets of a sign-in in progress. They are checked when the browser returns from the provider.
 * `verifier` is the code verifier of PKCE.
 */
export interface ProviderChecks {
  readonly state: string;
  readonly nonce: string;
  readonly verifier: string;
}

/** A user's identity at the provider. */
export interface ProviderIdentity {
  readonly issuer: string;
  readonly subject: string;
  /** The user's name, if the provider sends one. */
  readonly name: string | undefined;
  /** The user's address, if the provider says that it has verified it. */
  readonly verifiedEmail?: string;
}

/**
 * An OpenID Connect provider for signing in (OpenID Connect Core 1.0, code flow with PKCE, RFC
 * 7636).
 */
export interface SignInProvider {
  readonly name: string;
  /** Returns whether an identity with this issuer comes from this provider. */
  isIssuer(issuer: string): Promise<boolean>;
  /** Returns the URL to redirect the browser to, and values to compare when it returns. */
  beginSignIn(
    redirectUri: string,
  ): Promise<{ readonly url: string; readonly checks: ProviderChecks }>;
  /** Completes the sign-in. Throws ProviderError if the response is invalid. */
  finishSignIn(answer: URL, checks: ProviderChecks): Promise<ProviderIdentity>;
}

class ProviderError extends Error {
  override name = "ProviderError";
}

/**
 * Connects to an OpenID Connect provider.
 *
 * @param log Receives structured messages for the operator.
 */
export function createSignInProvider(
  settings: ProviderSettings,
  log: (line: Record<string, unknown>) => void = () => {},
): SignInProvider {
  let cachedConfiguration: Promise<client.Configuration> | undefined;
  /** Returns the provider's configuration. Requests it on first use, and again after a failure. */
  const loadConfiguration = () => {
    cachedConfiguration ??= discoverProvider(settings);
    cachedConfiguration.catch(() => cachedConfiguration = undefined);
    return cachedConfiguration;
  };
  return {
    name: settings.name,
    isIssuer: (issuer) => isIssuerOf(settings, issuer, loadConfiguration),
    beginSignIn: (redirectUri) =>
      convertLibraryErrors(async () => {
        const config = await loadConfiguration();
        const checks = {
          state: client.randomState(),
          nonce: client.randomNonce(),
          verifier: client.randomPKCECodeVerifier(),
        };
        const url = client.buildAuthorizationUrl(config, {
          redirect_uri: redirectUri,
          scope: supportsEmail(config) ? "openid profile email" : "openid profile",
          state: checks.state,
          nonce: checks.nonce,
          code_challenge: await client.calculatePKCECodeChallenge(checks.verifier),
          code_challenge_method: "S256",
        });
        return { url: url.href, checks };
      }),
    finishSignIn: (answer, { state, nonce, verifier }) =>
      convertLibraryErrors(async () => {
        const config = await loadConfiguration();
        const tokens = await client.authorizationCodeGrant(config, answer, {
          expectedState: state,
          expectedNonce: nonce,
          pkceCodeVerifier: verifier,
          idTokenExpected: true,
        });
        const claims = tokens.claims()!;
        const { iss: issuer, sub: subject } = claims;
        const verifiedEmail = readVerifiedEmail(claims);
        if (isNonEmptyText(claims.name) && (claims.email || !supportsEmail(config))) {
          return { issuer, subject, name: claims.name, verifiedEmail };
        }
        const profile = await readProfile(config, tokens.access_token, subject).catch((error) => {
          // Sign in without these claims if the request for them fails.
          log({
            level: "warn",
            event: "provider",
            error: `UserInfo: ${describeProviderError(error)}`,
          });
          return undefined;
        });
        const names = [claims.name, profile?.name, profile?.preferred_username];
        const name = [...names, claims.preferred_username].find(isNonEmptyText);
        return {
          issuer,
          subject,
          name,
          verifiedEmail: verifiedEmail ?? readVerifiedEmail(profile),
        };
      }),
  };
}

/** Returns the URL to which the sign-in provider sends browsers back. */
export function providerCallbackUrl(ctx: AccountContext): string {
  return `${relyingPartyOf(ctx).origin}/account/provider/callback`;
}

/** Returns the id of the visitor's account, or "" if there is none. */
export function accountIdOf({ state: { learner } }: AccountContext): string {
  return learner?.hasAccount ? learner.id : "";
}

/**
 * Waits for `work`, which talks to the sign-in provider. If the provider fails, logs the reason,
 * and throws an error with a message for the user.
 *
 * @throws HttpError 400.
 */
export async function convertProviderErrors<Result>(
  { state: { services } }: AccountContext,
  work: Promise<Result>,
): Promise<Result> {
  try {
    return await work;
  } catch (error) {
    if (!(error instanceof ProviderError)) throw error;
    services.log({ level: "error", event: "provider", error: error.message });
    throw new HttpError(400, "Signing in did not work. Try again, or use another method.");
  }
}

async function isIssuerOf(
  settings: ProviderSettings,
  issuer: string,
  loadConfiguration: () => Promise<client.Configuration>,
): Promise<boolean> {
  const [stored, configured] = [URL.parse(issuer), new URL(settings.issuer)];
  if (stored?.href === configured.href) return true;
  if (stored?.protocol !== configured.protocol) return false;
  // The setting may be the address of the discovery document, or an alias at Microsoft Entra ID,
  // whose issuer for several tenants has a placeholder.
  const configuration = await loadConfiguration().catch(() => undefined);
  const [, tenantId] = stored.pathname.split("/");
  return configuration?.serverMetadata().issuer.replace("{tenantid}", tenantId) === issuer;
}

function isNonEmptyText(claim: unknown): claim is string {
  return typeof claim === "string" && claim !== "";
}

function supportsEmail(config: client.Configuration): boolean {
  return config.serverMetadata().scopes_supported?.includes("email") ?? false;
}

/** Some providers let users enter any address, so one without `email_verified` proves nothing. */
function readVerifiedEmail(claims: Record<string, unknown> = {}): string | undefined {
  return claims.email_verified === true && isNonEmptyText(claims.email) ? claims.email : undefined;
}

/**
 * Requests the claims of the scopes. In the code flow, a provider may leave them out of
 * the ID token (OpenID Connect Core 1.0, section 5.4).
 */
async function readProfile(
  config: client.Configuration,
  accessToken: string,
  subject: string,
): Promise<client.UserInfoResponse | undefined> {
  if (config.serverMetadata().userinfo_endpoint === undefined) return undefined;
  return await client.fetchUserInfo(config, accessToken, subject);
}

/**
 * Returns the authentication method for the client secret: HTTP Basic, which is the default (OpenID
 * Connect Core 1.0, section 9), or a form field if the provider accepts nothing else.
 */
function createClientAuthentication(clientSecret: string): client.ClientAuth {
  const [basic, post] = [
    client.ClientSecretBasic(clientSecret),
    client.ClientSecretPost(clientSecret),
  ];
  return (server, ...request) => {
    const methods = server.token_endpoint_auth_methods_supported ?? [];
    const takesFormOnly = methods.includes("client_secret_post") &&
      !methods.includes("client_secret_basic");
    return (takesFormOnly ? post : basic)(server, ...request);
  };
}

async function discoverProvider(settings: ProviderSettings): Promise<client.Configuration> {
  const { issuer, clientId, clientSecret } = settings;
  const authentication = createClientAuthentication(clientSecret);
  const config = await client.discovery(new URL(issuer), clientId, clientSecret, authentication, {
    // Allow plain HTTP only for a provider on this machine. The settings reject all others.
    execute: issuer.startsWith("http:") ? [client.allowInsecureRequests] : [],
  });
  // Also verify the token's signature, although the token comes directly from the provider.
  client.enableNonRepudiationChecks(config);
  return config;
}

/** Converts errors of the OpenID Connect library to a `ProviderError`. */
async function convertLibraryErrors<Result>(work: () => Promise<Result>): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    throw new ProviderError(describeProviderError(error), { cause: error });
  }
}

function describeProviderError(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
