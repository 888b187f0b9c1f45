/** A small OpenID Connect provider, at which the same person always signs in and agrees. */
import { encodeBase64Url } from "hono/utils/encode";

export interface TestProvider {
  readonly issuer: string;
  readonly clientId: string;
  readonly clientSecret: string;
  /** The person who signs in next. */
  person: { sub: string; name: string; email?: string; email_verified?: boolean };
  /** The part of the next response that is forged. */
  forgedPart: "nothing" | "nonce" | "signature" | "audience" | "issuer";
  stop(): Promise<void>;
}

const SIGNING = { name: "RSASSA-PKCS1-v1_5", hash: "SHA-256" };
const KEY = { ...SIGNING, modulusLength: 2048, publicExponent: new Uint8Array([1, 0, 1]) };

/** Data of a sign-in, stored by its code until the site redeems it. */
interface Grant {
  readonly nonce: string;
  readonly scope: string;
  readonly challenge: string;
  readonly redirectUri: string;
}

export interface ProviderOptions {
  /**
   * True if sites must send their secret in the form. Default: with HTTP Basic, which the provider
   * does not list.
   */
  readonly takesFormOnly?: boolean;
  /** True if the ID token contains the person's name. Default: only UserInfo contains it. */
  readonly namesInToken?: boolean;
}

export async function startProvider(options: ProviderOptions = {}): Promise<TestProvider> {
  const { takesFormOnly = false, namesInToken = false } = options;
  const keys = await crypto.subtle.generateKey(KEY, true, ["sign", "verify"]);
  const otherKeys = await crypto.subtle.generateKey(KEY, true, ["sign", "verify"]);
  const grants = new Map<string, Grant>();
  const claimsByToken = new Map<string, TestProvider["person"]>();
  const routes: Record<string, (request: Request, url: URL) => Promise<Response> | Response> = {
    "/.well-known/openid-configuration": () =>
      Response.json({
        ...describe(self.issuer),
        ...takesFormOnly && { token_endpoint_auth_methods_supported: ["client_secret_post"] },
        ...!namesInToken && { userinfo_endpoint: `${self.issuer}/userinfo` },
      }),
    "/userinfo": (request) => {
      const claims = claimsByToken.get(request.headers.get("authorization") ?? "");
      return claims ? Response.json(claims) : new Response("", { status: 401 });
    },
    "/keys": async () => {
      const key = await crypto.subtle.exportKey("jwk", keys.publicKey);
      return Response.json({ keys: [{ ...key, kid: "1", use: "sig", alg: "RS256" }] });
    },
    "/authorize": (_, { searchParams }) => authorize(searchParams, self.clientId, grants),
    "/token": async (request) => {
      const grant = await redeem(request, { provider: self, grants, takesFormOnly });
      if (grant instanceof Response) return grant;
      // OpenID Connect Core 1.0, section 5.4: the address needs its own scope.
      const { sub, name } = self.person;
      const claims = grant.scope.split(" ").includes("email") ? self.person : { sub, name };
      claimsByToken.set("Bearer a", claims);
      const idToken = await makeToken(
        self,
        {
          ...namesInToken ? claims : { sub: self.person.sub },
          nonce: self.forgedPart === "nonce" ? "another" : grant.nonce,
        },
        { keys, others: otherKeys },
      );
      return Response.json({ access_token: "a", token_type: "Bearer", id_token: idToken });
    },
  };
  const server = Deno.serve({ port: 0, hostname: "127.0.0.1", onListen: () => {} }, (request) => {
    const url = new URL(request.url);
    return routes[url.pathname]?.(request, url) ?? new Response("", { status: 404 });
  });
  const self: TestProvider = {
    issuer: `http://127.0.0.1:${server.addr.port}`,
    clientId: "truthlab",
    clientSecret: "a secret of the tests",
    person: { sub: "1", name: "Grace Hopper" },
    forgedPart: "nothing",
    stop: () => server.shutdown(),
  };
  return self;
}

/** Redirects the browser to the site with a code. */
function authorize(
  parameters: URLSearchParams,
  clientId: string,
  grants: Map<string, Grant>,
): Response {
  if (parameters.get("client_id") !== clientId || parameters.get("response_type") !== "code") {
    return new Response("who are you?", { status: 400 });
  }
  if (parameters.get("code_challenge_method") !== "S256") return new Response("", { status: 400 });
  const code = crypto.randomUUID();
  const redirectUri = parameters.get("redirect_uri")!;
  grants.set(code, {
    nonce: parameters.get("nonce")!,
    scope: parameters.get("scope")!,
    challenge: parameters.get("code_challenge")!,
    redirectUri,
  });
  const back = new URL(redirectUri);
  back.search = new URLSearchParams({ code, state: parameters.get("state")! }).toString();
  return new Response(null, { status: 303, headers: { location: back.href } });
}

/** Exchanges a code for tokens, or returns an error. */
async function redeem(
  request: Request,
  { provider, grants, takesFormOnly }: {
    readonly provider: TestProvider;
    readonly grants: Map<string, Grant>;
    readonly takesFormOnly: boolean;
  },
): Promise<Grant | Response> {
  const form = new URLSearchParams(await request.text());
  const code = form.get("code") ?? "";
  const grant = grants.get(code);
  // A code works only once.
  grants.delete(code);
  const [id, secret] = takesFormOnly
    ? [form.get("client_id"), form.get("client_secret")]
    : readBasic(request.headers.get("authorization") ?? "");
  const isClient = id === provider.clientId && secret === provider.clientSecret;
  if (!isClient) return Response.json({ error: "invalid_client" }, { status: 401 });
  const isGood = grant !== undefined && form.get("redirect_uri") === grant.redirectUri &&
    await digest(form.get("code_verifier") ?? "") === grant.challenge;
  return isGood ? grant : Response.json({ error: "invalid_grant" }, { status: 400 });
}

function describe(issuer: string) {
  return {
    issuer,
    authorization_endpoint: `${issuer}/authorize`,
    token_endpoint: `${issuer}/token`,
    jwks_uri: `${issuer}/keys`,
    scopes_supported: ["openid", "profile", "email"],
    response_types_supported: ["code"],
    subject_types_supported: ["public"],
    id_token_signing_alg_values_supported: ["RS256"],
    code_challenge_methods_supported: ["S256"],
  };
}

/** Returns the name and the secret, which are form-encoded first (RFC 6749, section 2.3.1). */
function readBasic(header: string): string[] {
  const pair = atob(header.replace(/^Basic /, "")).split(":");
  return pair.map((part) => decodeURIComponent(part.replaceAll("+", " ")));
}

async function makeToken(
  { issuer, clientId, forgedPart }: TestProvider,
  signInClaims: Record<string, unknown>,
  { keys, others }: Record<"keys" | "others", CryptoKeyPair>,
): Promise<string> {
  const seconds = Math.floor(Date.now() / 1000);
  const claims = {
    ...signInClaims,
    iss: forgedPart === "issuer" ? "https://evil.example" : issuer,
    aud: forgedPart === "audience" ? "another" : clientId,
    iat: seconds,
    exp: seconds + 300,
  };
  const head = { alg: "RS256", kid: "1", typ: "JWT" };
  const text = [head, claims].map((part) => toText(JSON.stringify(part))).join(".");
  const { privateKey } = forgedPart === "signature" ? others : keys;
  const signature = await crypto.subtle.sign(SIGNING, privateKey, new TextEncoder().encode(text));
  return `${text}.${removePadding(encodeBase64Url(signature))}`;
}

async function digest(text: string): Promise<string> {
  const bytes = await crypto.subtle.digest("SHA-256", new TextEncoder().encode(text));
  return removePadding(encodeBase64Url(bytes));
}

function toText(text: string): string {
  return removePadding(encodeBase64Url(new TextEncoder().encode(text).buffer));
}

function removePadding(text: string): string {
  return text.replace(/=+$/, "");
}
