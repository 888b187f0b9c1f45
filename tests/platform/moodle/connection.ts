/** Moodle's registration, tokens and deep linking. Source: the recordings and token.php. */
import type { JWTPayload } from "jose";
import { issueAccessToken } from "../access_tokens.ts";
import { acceptLinks } from "../deep_linking.ts";
import { type Call, readContentType, Refusal, sendPage, type Unchecked } from "../http.ts";
import { readSignedClaims } from "../keys.ts";
import { JWT_BEARER, PLATFORM_CONFIGURATION, SCOPES, TOOL_CONFIGURATION } from "../lti_names.ts";
import { describeEndpoints, installTool, readRegistration } from "../registration.ts";
import type { PlatformState } from "../state.ts";
import { TYPE_ID } from "./urls.ts";

export const REGISTRATION_PATH = "/mod/lti/openid-registration.php";

export function describePlatform(state: PlatformState): Response {
  return Response.json({
    ...describeEndpoints(state),
    registration_endpoint: state.origin + REGISTRATION_PATH,
    scopes_supported: [
      "https://purl.imsglobal.org/spec/lti-bo/scope/basicoutcome",
      SCOPES.readColumns,
      SCOPES.results,
      SCOPES.scores,
      SCOPES.columns,
      SCOPES.members,
      "https://purl.imsglobal.org/spec/lti-ts/scope/toolsetting",
      "openid",
    ],
    subject_types_supported: ["public", "pairwise"],
    claims_supported: ["sub", "iss", "name", "given_name", "family_name", "email"],
    [PLATFORM_CONFIGURATION]: {
      product_family_code: "moodle",
      version: "5.0.6+ (Build: 20260403)",
      messages_supported: [
        { type: "LtiResourceLinkRequest" },
        { type: "LtiDeepLinkingRequest", placements: ["ContentArea"] },
      ],
    },
  });
}

export function register(state: PlatformState, call: Call): Response {
  const body = readRegistration(call, 400);
  const { target_link_uri, domain, description, messages = [], claims = [] } =
    body[TOOL_CONFIGURATION];
  const scopes = grantScopes(body.scope?.split(" ") ?? []);
  const [sharesNames, sharesEmails] = [claims.includes("name"), claims.includes("email")];
  installTool(state, body, scopes);
  state.privacy = { sharesNames, sharesEmails };
  return Response.json({
    client_id: state.rules.clientId,
    response_types: ["id_token"],
    jwks_uri: body.jwks_uri,
    initiate_login_uri: body.initiate_login_uri,
    grant_types: ["client_credentials", "implicit"],
    redirect_uris: body.redirect_uris,
    application_type: "web",
    token_endpoint_auth_method: "private_key_jwt",
    client_name: body.client_name,
    logo_uri: body.logo_uri ?? "",
    scope: scopes.join(" "),
    [TOOL_CONFIGURATION]: {
      version: "1.3.0",
      deployment_id: TYPE_ID,
      target_link_uri,
      domain,
      description,
      messages: messages.filter(({ type }: Unchecked) => type === "LtiDeepLinkingRequest")
        .map(({ type, target_link_uri }: Unchecked) => ({ type, target_link_uri })),
      claims: [
        "sub",
        "iss",
        ...sharesNames ? ["name", "family_name", "given_name"] : [],
        ...sharesEmails ? ["email"] : [],
      ],
    },
  });
}

/** Moodle has one setting for the grade service, so it grants more scopes than a tool asks for. */
function grantScopes(wanted: readonly string[]): string[] {
  const syncsGrades = wanted.some((scope) => scope.includes("/lti-ags/"));
  return [
    ...syncsGrades ? [SCOPES.scores, SCOPES.results, SCOPES.readColumns] : [],
    ...[SCOPES.columns, SCOPES.members].filter((scope) => wanted.includes(scope)),
  ];
}

export async function grantToken(state: PlatformState, call: Call): Promise<Response> {
  const refuse = (error: string) => new Refusal(Response.json({ error }, { status: 400 }), error);
  const fields = new URLSearchParams(call.body);
  const [assertion, assertionType, grantType, scope] = [
    fields.get("client_assertion"),
    fields.get("client_assertion_type"),
    fields.get("grant_type"),
    fields.get("scope"),
  ];
  const isForm = readContentType(call) === "application/x-www-form-urlencoded";
  if (!isForm || !assertion || !assertionType || !grantType || !scope) {
    throw refuse("invalid_request");
  }
  if (assertionType !== JWT_BEARER || grantType !== "client_credentials") {
    throw refuse("unsupported_grant_type");
  }
  const claims = await readCurrentClaims(state, assertion);
  if (claims?.sub !== state.rules.clientId) throw refuse("invalid_client");
  const scopes = scope.split(" ").filter((each) => state.tool!.scopes.includes(each));
  // This is no mistake, because the administrator can withdraw a scope at any time.
  if (scopes.length === 0) throw new Refusal(refuse("invalid_scope").response);
  return issueAccessToken(state, scopes);
}

export async function returnFromDeepLinking(state: PlatformState, call: Call): Promise<Response> {
  const claims = await readCurrentClaims(state, new URLSearchParams(call.body).get("JWT") ?? "");
  if (!claims) throw new Refusal(sendPage("<p>Invalid token</p>", 400), "the JWT is not valid");
  return acceptLinks(state, state.courses.get(call.url.searchParams.get("course") ?? ""), claims);
}

/** Moodle checks the signature and the expiry, but not the audience or a token's age. */
async function readCurrentClaims(
  state: PlatformState,
  token: string,
): Promise<JWTPayload | undefined> {
  const claims = await readSignedClaims(state, token);
  return (claims?.exp ?? Infinity) * 1000 > state.now() ? claims : undefined;
}
