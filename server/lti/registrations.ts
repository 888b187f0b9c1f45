import type { NewPlatform } from "./platforms.ts";
import { LTI_SCOPES, readJsonText, readJsonTextList, toJsonObject } from "./claims.ts";
import { type PlatformClient, PlatformError } from "./platform_client.ts";

/** Parameters with which a platform opens the registration page. */
export interface RegistrationRequest {
  /** URL of the platform's metadata. */
  readonly configurationUrl: string;
  /** Access token that the platform may require for the registration. */
  readonly token: string | undefined;
}

/** URLs of the site that a platform needs. */
export interface LtiToolUrls {
  readonly origin: string;
  readonly login: string;
  readonly launch: string;
  readonly keys: string;
}

export function createLtiToolUrls(origin: string): LtiToolUrls {
  return {
    origin,
    login: `${origin}/lti/login`,
    launch: `${origin}/lti/launch`,
    keys: `${origin}/lti/keys`,
  };
}

const PLATFORM_METADATA_KEY = "https://purl.imsglobal.org/spec/lti-platform-configuration";
const TOOL_METADATA_KEY = "https://purl.imsglobal.org/spec/lti-tool-configuration";
const SITE_NAME = "Truthlab";
const SITE_DESCRIPTION = "A course on distributed agreement with graded programming exercises";
const CANVAS_METADATA_PREFIX = "https://canvas.instructure.com/lti/";

/** A course's menu in Canvas. Unless it is off by default, the site appears in every course. */
const CANVAS_MENU = "course_navigation";

/** Places in Canvas from which people can open the site. Other platforms need no such list. */
const CANVAS_PLACEMENTS = {
  LtiResourceLinkRequest: [CANVAS_MENU],
  LtiDeepLinkingRequest: ["assignment_selection", "link_selection"],
};

type JsonObject = Readonly<Record<string, unknown>>;

/**
 * Registers the site at a platform (LTI Dynamic Registration 1.0).
 *
 * @returns the platform to store.
 */
export async function registerAtPlatform(
  client: PlatformClient,
  { configurationUrl, token }: RegistrationRequest,
  urls: LtiToolUrls,
): Promise<NewPlatform> {
  const headers = { ...token !== undefined && { Authorization: `Bearer ${token}` } };
  const platformMetadata: JsonObject = await (await client.send(configurationUrl, { headers }))
    .json();
  const readUrl = (name: string) => client.check(readJsonText(platformMetadata, name) ?? "").href;
  const issuer = readJsonText(platformMetadata, "issuer") ?? "";
  // Compare the hosts, so that no platform can register as another one (section 3.4).
  if (URL.parse(issuer)?.hostname !== new URL(configurationUrl).hostname) {
    throw new PlatformError(`${configurationUrl} describes another platform: ${issuer}`);
  }
  const productFamily =
    readJsonText(toJsonObject(platformMetadata[PLATFORM_METADATA_KEY]), "product_family_code") ??
      "";
  const response = await client.send(readUrl("registration_endpoint"), {
    method: "POST",
    headers: { ...headers, "Content-Type": "application/json" },
    body: JSON.stringify(
      describeTool(urls, readJsonTextList(platformMetadata, "scopes_supported"), productFamily),
    ),
  });
  const registration: JsonObject = await response.json();
  const clientId = readJsonText(registration, "client_id");
  if (clientId === undefined) throw new PlatformError(`${issuer} sent no client id`);
  const audience = readJsonText(platformMetadata, "authorization_server");
  return {
    name: PLATFORM_NAMES.get(productFamily.toLowerCase()) || productFamily || new URL(issuer).host,
    issuer,
    client_id: clientId,
    deployment_id: readJsonText(toJsonObject(registration[TOOL_METADATA_KEY]), "deployment_id") ??
      null,
    login_url: readUrl("authorization_endpoint"),
    token_url: readUrl("token_endpoint"),
    // Canvas sends a host name, but expects the token URL.
    token_audience: audience !== undefined && URL.canParse(audience) ? audience : null,
    keys_url: readUrl("jwks_uri"),
  };
}

/** Returns the metadata that a platform stores about the site. LTI calls the site a tool. */
function describeTool(
  urls: LtiToolUrls,
  supportedScopes: readonly string[],
  productFamily: string,
): JsonObject {
  const isCanvas = productFamily.toLowerCase() === "canvas";
  const describeMessage = (type: keyof typeof CANVAS_PLACEMENTS) => ({
    type,
    target_link_uri: urls.origin,
    label: SITE_NAME,
    ...isCanvas && { placements: CANVAS_PLACEMENTS[type] },
    ...isCanvas && CANVAS_PLACEMENTS[type].includes(CANVAS_MENU) &&
      { [`${CANVAS_METADATA_PREFIX}${CANVAS_MENU}/default_enabled`]: false },
  });
  return {
    application_type: "web",
    response_types: ["id_token"],
    grant_types: ["implicit", "client_credentials"],
    initiate_login_uri: urls.login,
    redirect_uris: [urls.launch],
    client_name: SITE_NAME,
    jwks_uri: urls.keys,
    token_endpoint_auth_method: "private_key_jwt",
    scope: LTI_SCOPES.filter((scope) =>
      supportedScopes.length === 0 || supportedScopes.includes(scope)
    ).join(
      " ",
    ),
    [TOOL_METADATA_KEY]: {
      domain: new URL(urls.origin).host,
      description: SITE_DESCRIPTION,
      target_link_uri: urls.origin,
      claims: ["iss", "sub", "name", "given_name", "family_name", "email"],
      messages: [
        describeMessage("LtiResourceLinkRequest"),
        describeMessage("LtiDeepLinkingRequest"),
      ],
      ...isCanvas && { [`${CANVAS_METADATA_PREFIX}privacy_level`]: "public" },
    },
  };
}

const PLATFORM_NAMES: ReadonlyMap<string, string> = new Map([
  ["canvas", "Canvas"],
  ["moodle", "Moodle"],
  ["desire2learn", "Brightspace"],
  ["blackboardlearn", "Blackboard"],
]);

/**
 * Describes the site for administrators of Canvas who add it by URL (Canvas, "Manually Configuring
 * LTI Advantage Tools").
 */
export function describeSiteForCanvas(urls: LtiToolUrls): JsonObject {
  const placements = Object.entries(CANVAS_PLACEMENTS).flatMap(([type, names]) =>
    names.map((placement) => ({
      placement,
      message_type: type,
      text: SITE_NAME,
      target_link_uri: urls.origin,
      ...placement === CANVAS_MENU && { default: "disabled" },
    }))
  );
  const platform = "canvas.instructure.com";
  const settings = { platform, text: SITE_NAME, placements };
  return {
    title: SITE_NAME,
    description: SITE_DESCRIPTION,
    oidc_initiation_url: urls.login,
    target_link_uri: urls.origin,
    public_jwk_url: urls.keys,
    scopes: LTI_SCOPES,
    extensions: [{
      platform,
      settings,
      domain: new URL(urls.origin).host,
      privacy_level: "public",
    }],
  };
}
