/**
 * A small learning platform that checks each message of the site against the specifications: LTI
 * Core 1.3, Security Framework 1.0, Dynamic Registration 1.0, Deep Linking 2.0, Assignment and
 * Grade Services 2.0, Names and Role Provisioning Services 2.0.
 */
import assert from "node:assert/strict";
import {
  createRemoteJWKSet,
  exportJWK,
  generateKeyPair,
  type JWTPayload,
  jwtVerify,
  SignJWT,
} from "jose";

export const LTI_CLAIM_PREFIX = "https://purl.imsglobal.org/spec/lti/claim/";
const AGS = "https://purl.imsglobal.org/spec/lti-ags/";
const NRPS = "https://purl.imsglobal.org/spec/lti-nrps/";
const DL = "https://purl.imsglobal.org/spec/lti-dl/claim/";
const TOOL = "https://purl.imsglobal.org/spec/lti-tool-configuration";
const ROLE = "http://purl.imsglobal.org/vocab/lis/v2/membership#";

export interface PlatformPerson {
  readonly id: string;
  readonly name: string;
  readonly role: "Instructor" | "Learner";
  readonly email?: string;
  readonly number?: string;
}

/** A score that the gradebook accepted. */
export interface PlatformScore {
  readonly lineItem: string;
  readonly userId: string;
  readonly scoreGiven: number;
  readonly scoreMaximum: number;
}

/** A column of the gradebook. */
interface LineItem {
  readonly id: string;
  readonly label: string;
  readonly scoreMaximum: number;
  readonly resourceId?: string;
}

/** A person who opens a link of the site on the platform. */
export interface PlatformLaunch {
  readonly person: PlatformPerson;
  /** URL of the link. */
  readonly target: string;
  readonly type?: "LtiResourceLinkRequest" | "LtiDeepLinkingRequest";
  /** Column that belongs to the link. */
  readonly lineItem?: string;
  /** Claims of the token that replace the correct ones. */
  readonly forged?: JWTPayload;
  readonly isForgedBy?: "another key" | "nobody";
}

export interface TestPlatform {
  readonly issuer: string;
  readonly people: PlatformPerson[];
  readonly lineItems: LineItem[];
  readonly scores: PlatformScore[];
  /** Links that instructors have added. */
  readonly links: { readonly url: string; readonly title: string }[];
  /** Messages that break a specification. */
  readonly mistakes: string[];
  /** Status code of the gradebook's next answers. With 200, it works. */
  gradebookStatus: number;
  /** Starts a launch, and returns the URL at which the browser begins. */
  open(opening: PlatformLaunch): string;
  /** Returns the URL of a page that shows another one in a frame. */
  frame(url: string): string;
  stop(): Promise<void>;
}

const DEPLOYMENT = "deployment-1";
const CLIENT = "client-1";

interface Registered {
  readonly redirectUris: readonly string[];
  readonly keysUrl: string;
  readonly loginUrl: string;
}

type Route = (request: Request, url: URL) => Promise<Response> | Response;
type Routes = Readonly<Record<string, Route>>;

/** State of the platform. */
interface PlatformState {
  readonly self: TestPlatform;
  readonly keys: CryptoKeyPair;
  readonly otherKeys: CryptoKeyPair;
  readonly openings: Map<string, PlatformLaunch>;
  /** Scopes by access token. */
  readonly tokens: Map<string, readonly string[]>;
  readonly assertions: Set<string>;
  tool?: Registered;
}

export async function startPlatform(): Promise<TestPlatform> {
  const [keys, otherKeys] = await Promise.all([
    generateKeyPair("RS256"),
    generateKeyPair("RS256"),
  ]);
  const openings = new Map<string, PlatformLaunch>();
  const server = Deno.serve(
    { port: 0, hostname: "127.0.0.1", onListen: () => {} },
    async (request) => {
      const url = new URL(request.url);
      try {
        // All columns share a route.
        const path = url.pathname.replace(/\d+/, "*");
        return await routes[path]?.(request, url) ?? new Response("", { status: 404 });
      } catch (error) {
        self.mistakes.push(`${url.pathname}: ${error}`);
        return new Response(String(error), { status: 400 });
      }
    },
  );
  const self: TestPlatform = {
    issuer: `http://127.0.0.1:${server.addr.port}`,
    people: [],
    lineItems: [],
    scores: [],
    links: [],
    mistakes: [],
    gradebookStatus: 200,
    frame: (url) => `${self.issuer}/frame?${new URLSearchParams({ src: url })}`,
    open(opening) {
      const id = crypto.randomUUID();
      openings.set(id, opening);
      return `${self.issuer}/begin?opening=${id}`;
    },
    stop: () => server.shutdown(),
  };
  const memory: PlatformState = {
    self,
    keys,
    otherKeys,
    openings,
    tokens: new Map(),
    assertions: new Set(),
  };
  const routes: Routes = {
    ...registrationRoutes(memory),
    ...launchRoutes(memory),
    ...serviceRoutes(memory),
  };
  return self;
}

function registrationRoutes(memory: PlatformState): Routes {
  const { self, keys } = memory;
  const checkToken = ({ headers }: Request) =>
    assert.equal(headers.get("authorization"), "Bearer registration-1");
  return {
    "/.well-known/openid-configuration": (request) => {
      checkToken(request);
      return Response.json(describePlatform(self.issuer));
    },
    "/register": async (request) => {
      checkToken(request);
      const body = await request.json();
      memory.tool = readRegistration(body);
      const configuration = { ...body[TOOL], deployment_id: DEPLOYMENT };
      return Response.json({ ...body, client_id: CLIENT, [TOOL]: configuration });
    },
    "/keys": async () => {
      const key = await exportJWK(keys.publicKey);
      return Response.json({ keys: [{ ...key, kid: "1", use: "sig", alg: "RS256" }] });
    },
    // Shows a page of the site in a frame. The frame reports when it is done, which sets the title.
    "/frame": (_, { searchParams }) => {
      const source = searchParams.get("src")!.replaceAll("&", "&amp;");
      const html = `<!DOCTYPE html><title>Course</title>${NO_ICON}
        <iframe src="${source}" style="width: 90vw; height: 90vh"></iframe>
        <script>onmessage = ({ data }) => document.title = data.subject</script>`;
      return new Response(html, { headers: HTML });
    },
  };
}

function launchRoutes(memory: PlatformState): Routes {
  const { self, keys, otherKeys, openings } = memory;
  return {
    "/begin": (_, { searchParams }) => {
      const url = new URL(memory.tool!.loginUrl);
      const id = searchParams.get("opening")!;
      const parameters = {
        iss: self.issuer,
        target_link_uri: openings.get(id)!.target,
        login_hint: id,
        lti_message_hint: "hint of the message",
        client_id: CLIENT,
        lti_deployment_id: DEPLOYMENT,
      };
      url.search = new URLSearchParams(parameters).toString();
      return Response.redirect(url.href, 302);
    },
    "/authorize": async (_, { searchParams }) => {
      const { nonce, redirectUri, state, hint } = readLogin(searchParams, memory.tool!);
      const opening = openings.get(hint)!;
      const claims = { ...makeClaims(self, opening), nonce, ...opening.forged };
      const { privateKey } = opening.isForgedBy === "another key" ? otherKeys : keys;
      const token = await new SignJWT(claims).setProtectedHeader({ alg: "RS256", kid: "1" })
        .sign(privateKey);
      const unsigned = token.replace(/^[^.]+/, btoa('{"alg":"none"}')).replace(/[^.]+$/, "");
      const idToken = opening.isForgedBy === "nobody" ? unsigned : token;
      return form(redirectUri, { id_token: idToken, state });
    },
    "/return": async (request) => {
      const token = new URLSearchParams(await request.text()).get("JWT")!;
      self.links.push(...readLinks(self, await verify(memory, token, self.issuer)));
      return new Response(`${NO_ICON}<p>Links added</p>`, { headers: HTML });
    },
  };
}

function serviceRoutes(memory: PlatformState): Routes {
  const { self, tokens, assertions } = memory;
  const authorize = ({ headers, url }: Request, scope: string) => {
    const token = headers.get("authorization")?.replace(/^Bearer /, "") ?? "";
    assert(tokens.get(token)?.includes(scope), `${url} needs ${scope}`);
  };
  const unlessDown = (route: Route): Route => (request, url) =>
    self.gradebookStatus === 200
      ? route(request, url)
      : new Response("", { status: self.gradebookStatus });
  return {
    "/token": async (request) => {
      const body = new URLSearchParams(await request.text());
      assert.equal(body.get("grant_type"), "client_credentials");
      const type = "urn:ietf:params:oauth:client-assertion-type:jwt-bearer";
      assert.equal(body.get("client_assertion_type"), type);
      const assertion = body.get("client_assertion")!;
      const payload = await verify(memory, assertion, `${self.issuer}/token`);
      assert.equal(payload.sub, CLIENT);
      assert(!assertions.has(payload.jti!), "an assertion was used twice");
      assertions.add(payload.jti!);
      const [token, scope] = [crypto.randomUUID(), body.get("scope")!];
      tokens.set(token, scope.split(" "));
      return Response.json({ access_token: token, token_type: "Bearer", expires_in: 3600, scope });
    },
    "/course/members": (request, url) => {
      authorize(request, `${NRPS}scope/contextmembership.readonly`);
      assert.match(request.headers.get("accept")!, /membershipcontainer\+json/);
      return listMembers(self, url);
    },
    "/course/lineitems": unlessDown(async (request, url) => {
      authorize(request, `${AGS}scope/lineitem`);
      if (request.method === "GET") {
        const resource = url.searchParams.get("resource_id");
        return Response.json(self.lineItems.filter(({ resourceId }) => resourceId === resource));
      }
      assert.equal(request.headers.get("content-type"), "application/vnd.ims.lis.v2.lineitem+json");
      const { label, scoreMaximum, resourceId } = await request.json();
      assert(label && scoreMaximum > 0);
      return Response.json(addLineItem(self, { label, scoreMaximum, resourceId }), { status: 201 });
    }),
    "/course/lineitems/*/scores": unlessDown(async (request, url) => {
      authorize(request, `${AGS}scope/score`);
      // The platform's own parameters must still be there.
      const lineItem = url.href.replace("/scores", "");
      const type = request.headers.get("content-type");
      self.scores.push(readScore(self, lineItem, { type, score: await request.json() }));
      return new Response(null, { status: 204 });
    }),
  };
}

/** Checks a signature of the site with the keys that it publishes. */
async function verify(
  { tool }: PlatformState,
  token: string,
  audience: string,
): Promise<JWTPayload> {
  const { payload } = await jwtVerify(token, createRemoteJWKSet(new URL(tool!.keysUrl)), {
    issuer: CLIENT,
    audience,
    algorithms: ["RS256"],
    maxTokenAge: "2h",
    requiredClaims: ["iat", "exp", "jti"],
  });
  return payload;
}

/** Keeps browsers from requesting an icon. */
const NO_ICON = '<link rel="icon" href="data:,">';
const HTML = { "Content-Type": "text/html; charset=utf-8" };

function describePlatform(issuer: string) {
  return {
    issuer,
    authorization_endpoint: `${issuer}/authorize`,
    token_endpoint: `${issuer}/token`,
    token_endpoint_auth_methods_supported: ["private_key_jwt"],
    jwks_uri: `${issuer}/keys`,
    registration_endpoint: `${issuer}/register`,
    scopes_supported: [
      `${AGS}scope/lineitem`,
      `${AGS}scope/score`,
      `${NRPS}scope/contextmembership.readonly`,
    ],
    response_types_supported: ["id_token"],
    "https://purl.imsglobal.org/spec/lti-platform-configuration": {
      product_family_code: "moodle",
      version: "5.1",
      messages_supported: [{ type: "LtiResourceLinkRequest" }, { type: "LtiDeepLinkingRequest" }],
    },
  };
}

// deno-lint-ignore no-explicit-any
function readRegistration(body: any): Registered {
  assert.equal(body.application_type, "web");
  assert.deepEqual(body.response_types, ["id_token"]);
  assert.deepEqual(body.grant_types.toSorted(), ["client_credentials", "implicit"]);
  assert.equal(body.token_endpoint_auth_method, "private_key_jwt");
  assert(body.client_name);
  const { domain, target_link_uri: target, claims, messages } = body[TOOL];
  assert.equal(new URL(target).host, domain);
  assert(claims.includes("sub") && messages.length === 2);
  const { redirect_uris: redirectUris, jwks_uri: keysUrl, initiate_login_uri: loginUrl } = body;
  return { redirectUris, keysUrl, loginUrl };
}

/** Checks an authentication request (Security Framework 1.0, section 5.1.1.2). */
function readLogin(parameters: URLSearchParams, tool: Registered) {
  const expected = {
    scope: "openid",
    response_type: "id_token",
    response_mode: "form_post",
    prompt: "none",
    client_id: CLIENT,
    lti_message_hint: "hint of the message",
  };
  for (const [name, value] of Object.entries(expected)) {
    assert.equal(parameters.get(name), value, name);
  }
  const redirectUri = parameters.get("redirect_uri")!;
  assert(tool.redirectUris.includes(redirectUri), "unknown redirect_uri");
  const [nonce, state, hint] = ["nonce", "state", "login_hint"].map((name) =>
    parameters.get(name)!
  );
  assert(nonce && state && hint);
  return { redirectUri, nonce, state, hint };
}

function makeClaims(platform: TestPlatform, opening: PlatformLaunch): JWTPayload {
  const { person, target, type = "LtiResourceLinkRequest", lineItem } = opening;
  const seconds = Math.floor(Date.now() / 1000);
  const { issuer } = platform;
  return {
    iss: issuer,
    aud: CLIENT,
    sub: person.id,
    iat: seconds,
    exp: seconds + 300,
    name: person.name,
    email: person.email,
    [`${LTI_CLAIM_PREFIX}message_type`]: type,
    [`${LTI_CLAIM_PREFIX}version`]: "1.3.0",
    [`${LTI_CLAIM_PREFIX}deployment_id`]: DEPLOYMENT,
    [`${LTI_CLAIM_PREFIX}target_link_uri`]: target,
    [`${LTI_CLAIM_PREFIX}roles`]: [ROLE + person.role],
    [`${LTI_CLAIM_PREFIX}context`]: { id: "course-1", title: "Distributed Systems" },
    [`${LTI_CLAIM_PREFIX}lis`]: { person_sourcedid: person.number },
    [`${AGS}claim/endpoint`]: {
      scope: [`${AGS}scope/lineitem`, `${AGS}scope/score`],
      lineitems: `${issuer}/course/lineitems?type=7`,
      lineitem: lineItem,
    },
    [`${NRPS}claim/namesroleservice`]: {
      context_memberships_url: `${issuer}/course/members`,
      service_versions: ["2.0"],
    },
    ...type === "LtiResourceLinkRequest"
      ? { [`${LTI_CLAIM_PREFIX}resource_link`]: { id: `link to ${target}` } }
      : {
        [`${DL}deep_linking_settings`]: {
          deep_link_return_url: `${issuer}/return`,
          accept_types: ["ltiResourceLink"],
          accept_presentation_document_targets: ["iframe", "window"],
          accept_multiple: true,
          data: "data to return",
        },
      },
  };
}

/** Checks a deep linking response, and adds the columns of its links. */
function readLinks(platform: TestPlatform, payload: JWTPayload) {
  assert.equal(payload[`${LTI_CLAIM_PREFIX}message_type`], "LtiDeepLinkingResponse");
  assert.equal(payload[`${LTI_CLAIM_PREFIX}version`], "1.3.0");
  assert.equal(payload[`${LTI_CLAIM_PREFIX}deployment_id`], DEPLOYMENT);
  assert.equal(payload[`${DL}data`], "data to return");
  assert(payload.nonce);
  const items = payload[`${DL}content_items`] as {
    readonly type: string;
    readonly url: string;
    readonly title: string;
    readonly lineItem: { readonly label: string; readonly scoreMaximum: number };
  }[];
  return items.map(({ type, url, title, lineItem }) => {
    assert.equal(type, "ltiResourceLink");
    addLineItem(platform, lineItem);
    return { url, title };
  });
}

function addLineItem(platform: TestPlatform, item: Omit<LineItem, "id">): LineItem {
  const id = `${platform.issuer}/course/lineitems/${platform.lineItems.length + 1}?type=7`;
  const added = { ...item, id };
  platform.lineItems.push(added);
  return added;
}

function readScore(
  platform: TestPlatform,
  lineItem: string,
  // deno-lint-ignore no-explicit-any
  { type, score }: { readonly type: string | null; readonly score: any },
): PlatformScore {
  assert.equal(type, "application/vnd.ims.lis.v1.score+json");
  assert(platform.lineItems.some(({ id }) => id === lineItem), "unknown column");
  const { userId, scoreGiven, scoreMaximum, timestamp, activityProgress, gradingProgress } = score;
  assert(platform.people.some(({ id }) => id === userId), `unknown person: ${userId}`);
  assert(scoreGiven >= 0 && scoreMaximum > 0);
  assert.match(timestamp, /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d+(?:Z|[+-]\d\d:\d\d)$/);
  assert.equal(activityProgress, "Completed");
  assert.equal(gradingProgress, "FullyGraded");
  return { lineItem, userId, scoreGiven, scoreMaximum };
}

/** Returns two people per page. */
function listMembers(platform: TestPlatform, url: URL): Response {
  const start = Number(url.searchParams.get("start") ?? 0);
  const members = platform.people.slice(start, start + 2).map((person) => ({
    status: "Active",
    user_id: person.id,
    name: person.name,
    email: person.email,
    lis_person_sourcedid: person.number,
    roles: [person.role],
  }));
  const next = `<${platform.issuer}/course/members?start=${start + 2}>; rel="next"`;
  return Response.json({ id: url.href, context: { id: "course-1" }, members }, {
    headers: start + 2 < platform.people.length ? { Link: next } : {},
  });
}

/** Returns a page that posts a form by itself. */
function form(action: string, fields: Readonly<Record<string, string>>): Response {
  const inputs = Object.entries(fields)
    .map(([name, value]) => `<input type="hidden" name="${name}" value="${value}">`);
  const html = `${NO_ICON}<form method="post" action="${action}">${inputs.join("")}</form>
    <script>document.forms[0].submit()</script>`;
  return new Response(html, { headers: HTML });
}
