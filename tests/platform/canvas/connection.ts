/**
 * Canvas's registration, tokens and deep linking. Source: dynamic_registration_controller.rb,
 * deep_linking_services.rb and lib/canvas/security/jwt_validator.rb.
 */
import type { JWTPayload } from "jose";
import { issueAccessToken } from "../access_tokens.ts";
import { acceptLinks } from "../deep_linking.ts";
import { type Call, Refusal } from "../http.ts";
import { readSignedClaims } from "../keys.ts";
import { JWT_BEARER, PLATFORM_CONFIGURATION, SCOPES, TOOL_CONFIGURATION } from "../lti_names.ts";
import { describeEndpoints, installTool, readRegistration } from "../registration.ts";
import type { PlatformState } from "../state.ts";

export const REGISTRATION_PATH = "/api/lti/registrations";

const PLACEMENTS = {
  LtiResourceLinkRequest: ["course_navigation", "assignment_selection", "link_selection"],
  LtiDeepLinkingRequest: ["assignment_selection", "link_selection", "course_assignments_menu"],
};

export function describePlatform(state: PlatformState): Response {
  return Response.json({
    ...describeEndpoints(state),
    registration_endpoint: state.origin + REGISTRATION_PATH,
    authorization_server: new URL(state.origin).hostname,
    scopes_supported: ["openid", ...Object.values(SCOPES)],
    subject_types_supported: ["public"],
    claims_supported: ["sub", "picture", "email", "name", "given_name", "family_name", "locale"],
    [PLATFORM_CONFIGURATION]: {
      product_family_code: "canvas",
      version: "vCloud",
      messages_supported: Object.entries(PLACEMENTS).map(([type, names]) => ({
        type,
        placements: names.map((name) => `https://canvas.instructure.com/lti/${name}`),
      })),
    },
  });
}

/** Grants exactly the scopes that the tool asks for. */
export function register(state: PlatformState, call: Call): Response {
  const body = readRegistration(call, 422);
  const level = body[TOOL_CONFIGURATION]["https://canvas.instructure.com/lti/privacy_level"];
  installTool(state, body, body.scope?.split(" ") ?? []);
  state.privacy = {
    sharesNames: level === "public" || level === "name_only",
    sharesEmails: level === "public" || level === "email_only",
  };
  const { clientId, deploymentId } = state.rules;
  return Response.json({ ...body, client_id: clientId, deployment_id: deploymentId });
}

export async function grantToken(state: PlatformState, call: Call): Promise<Response> {
  const refuse = (error: string, reason: string) =>
    new Refusal(Response.json({ error, error_description: reason }, { status: 400 }), reason);
  const fields = new URLSearchParams(call.body);
  if (fields.get("grant_type") !== "client_credentials") {
    throw refuse("unsupported_grant_type", "grant_type is wrong");
  }
  const claims = await readSignedClaims(state, fields.get("client_assertion") ?? "");
  if (fields.get("client_assertion_type") !== JWT_BEARER || claims?.sub !== state.rules.clientId) {
    throw refuse("invalid_client", "the client is unknown");
  }
  const problem = findClaimProblem(claims, state.origin + state.rules.paths.token, state.now());
  if (problem) throw refuse("invalid_request", problem);
  if (state.usedAssertions.has(claims.jti!)) {
    throw refuse("invalid_request", "the 'jti' is invalid");
  }
  state.usedAssertions.add(claims.jti!);
  const scopes = (fields.get("scope") ?? "").split(" ");
  if (!scopes.every((scope) => state.tool!.scopes.includes(scope))) {
    const { response, mistake } = refuse("invalid_scope", "a scope has not been granted");
    // A tool can do without results, and may ask whether it has been given them since.
    throw new Refusal(response, fields.get("scope") === SCOPES.results ? undefined : mistake);
  }
  return issueAccessToken(state, scopes);
}

export async function returnFromDeepLinking(state: PlatformState, call: Call): Promise<Response> {
  const claims = await readSignedClaims(state, new URLSearchParams(call.body).get("JWT") ?? "");
  // Here the issuer stands in for the subject, and the nonce for the token's ID.
  const standard = claims && { ...claims, sub: claims.iss, jti: claims.nonce as string };
  const problem = standard
    ? findClaimProblem(standard, state.origin, state.now())
    : "JWT verification failure";
  if (!problem) return acceptLinks(state, state.courses.get(call.ids[0]), claims!);
  const errors = { jwt: [{ attribute: "jwt", type: problem, message: problem }] };
  throw new Refusal(Response.json({ errors }, { status: 400 }), problem);
}

function findClaimProblem(claims: JWTPayload, audience: string, now: number): string | undefined {
  const missing = ["sub", "aud", "exp", "iat", "jti"].filter((name) => !claims[name]);
  if (missing.length > 0) return `the following assertions are missing: ${missing}`;
  if (![claims.aud].flat().includes(audience)) return "the 'aud' is invalid";
  if (claims.exp! * 1000 < now) return "the JWT has expired";
  const age = now / 1000 - claims.iat!;
  if (age > 300) return "the 'iat' must be less than 300 seconds old";
  return age < -30 ? "the 'iat' must not be in the future" : undefined;
}
