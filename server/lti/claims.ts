import type { CourseRole } from "@/server/db/platform_tables.ts";
import type { Participant } from "./participants.ts";
import { mayAddLinks, readCourseRole } from "./read_course_role.ts";
import { PlatformError } from "./platform_client.ts";

/**
 * Content of a message from a learning platform. The platform sends one when somebody opens a link
 * to the site in a course, or when an instructor adds such a link.
 */
export interface LaunchClaims extends Participant {
  readonly deploymentId: string;
  /** The role that the message states. Moodle's needs a second look: see `confirmRole`. */
  readonly role: CourseRole;
  /** True if the person's roles allow adding links to the course. */
  readonly mayAddLinks: boolean;
  /** The platform's software, such as "moodle". */
  readonly product: string | undefined;
  readonly course: { readonly id: string; readonly title: string } | undefined;
  /** URL of the link that was opened. */
  readonly targetUrl: string;
  /** URLs of the course's gradebook; undefined if the site may not send scores. */
  readonly gradebook: {
    /** URL of the column that belongs to the link. */
    readonly lineItemUrl: string | undefined;
    /** URL of all columns, if the site may add some. */
    readonly lineItemsUrl: string | undefined;
  } | undefined;
  /** URL of the course's participants. */
  readonly membersUrl: string | undefined;
  /**
   * Details for adding links to a course (LTI Deep Linking 2.0); undefined if the instructor is not
   * adding any.
   */
  readonly deepLinking: {
    readonly returnUrl: string;
    readonly acceptsMultipleLinks: boolean;
    /** Opaque data from the platform. The answer must return it unchanged. */
    readonly data: string | undefined;
  } | undefined;
}

type JsonObject = Readonly<Record<string, unknown>>;

const LTI_CLAIM_PREFIX = "https://purl.imsglobal.org/spec/lti/claim/";
const GRADEBOOK_CLAIM = "https://purl.imsglobal.org/spec/lti-ags/claim/endpoint";
const MEMBERS_CLAIM = "https://purl.imsglobal.org/spec/lti-nrps/claim/namesroleservice";
const DEEP_LINKING_CLAIM = "https://purl.imsglobal.org/spec/lti-dl/claim/deep_linking_settings";
const MESSAGE_TYPES = ["LtiResourceLinkRequest", "LtiDeepLinkingRequest"] as const;

const GRADEBOOK_SCOPE_PREFIX = "https://purl.imsglobal.org/spec/lti-ags/scope/";

/** Permission to create and list columns of a platform's gradebook. */
export const LINE_ITEM_SCOPE = `${GRADEBOOK_SCOPE_PREFIX}lineitem`;

/** Permission to list them only, which Moodle's "grade sync only" grants instead. */
export const LINE_ITEM_READ_SCOPE = `${LINE_ITEM_SCOPE}.readonly`;

/** Permission to send scores to a platform's gradebook. */
export const SCORE_SCOPE = `${GRADEBOOK_SCOPE_PREFIX}score`;

/** Permission to read the grades in a platform's gradebook. */
export const RESULT_SCOPE = `${GRADEBOOK_SCOPE_PREFIX}result.readonly`;

/** Permission to list the participants of a platform's course. */
export const MEMBERS_SCOPE =
  "https://purl.imsglobal.org/spec/lti-nrps/scope/contextmembership.readonly";

/** All permissions that the site asks platforms for. */
export const LTI_SCOPES: readonly string[] = [
  LINE_ITEM_SCOPE,
  SCORE_SCOPE,
  RESULT_SCOPE,
  MEMBERS_SCOPE,
];

/**
 * Reads the claims of a verified message (LTI Core 1.3, section 5).
 *
 * @throws PlatformError if a required claim is missing.
 */
export function readLaunchClaims(payload: JsonObject): LaunchClaims {
  const type = MESSAGE_TYPES.find((each) => each === payload[`${LTI_CLAIM_PREFIX}message_type`]);
  if (type === undefined || payload[`${LTI_CLAIM_PREFIX}version`] !== "1.3.0") {
    throw new PlatformError(`Unknown message: ${payload[`${LTI_CLAIM_PREFIX}message_type`]}`);
  }
  if (type === "LtiResourceLinkRequest") assertLinkClaims(payload);
  const roles = readJsonTextList(payload, `${LTI_CLAIM_PREFIX}roles`);
  const software = toJsonObject(payload[`${LTI_CLAIM_PREFIX}tool_platform`]);
  const context = toJsonObject(payload[`${LTI_CLAIM_PREFIX}context`]);
  const courseId = readJsonText(context, "id");
  return {
    deploymentId: readRequiredText(payload, `${LTI_CLAIM_PREFIX}deployment_id`),
    subject: readRequiredText(payload, "sub"),
    name: readPersonName(payload),
    email: readJsonText(payload, "email"),
    studentNumber: readStudentNumber(
      toJsonObject(payload[`${LTI_CLAIM_PREFIX}lis`]),
      "person_sourcedid",
    ),
    role: readCourseRole(roles),
    mayAddLinks: mayAddLinks(roles),
    product: readJsonText(software, "product_family_code")?.toLowerCase(),
    course: courseId === undefined ? undefined : {
      id: courseId,
      title: readJsonText(context, "title") ?? readJsonText(context, "label") ?? "Course",
    },
    targetUrl: readJsonText(payload, `${LTI_CLAIM_PREFIX}target_link_uri`) ?? "",
    gradebook: readGradebook(toJsonObject(payload[GRADEBOOK_CLAIM])),
    membersUrl: readJsonText(toJsonObject(payload[MEMBERS_CLAIM]), "context_memberships_url"),
    deepLinking: type === "LtiDeepLinkingRequest"
      ? readDeepLinking(toJsonObject(payload[DEEP_LINKING_CLAIM]))
      : undefined,
  };
}

function readGradebook(endpoint: JsonObject | undefined): LaunchClaims["gradebook"] {
  const scopes = readJsonTextList(endpoint, "scope");
  if (!scopes.includes(SCORE_SCOPE)) return undefined;
  return {
    lineItemUrl: readJsonText(endpoint, "lineitem"),
    lineItemsUrl: scopes.includes(LINE_ITEM_SCOPE) || scopes.includes(LINE_ITEM_READ_SCOPE)
      ? readJsonText(endpoint, "lineitems")
      : undefined,
  };
}

function readDeepLinking(settings: JsonObject | undefined): LaunchClaims["deepLinking"] {
  return {
    returnUrl: readRequiredText(settings ?? {}, "deep_link_return_url"),
    acceptsMultipleLinks: settings?.accept_multiple === true,
    data: readJsonText(settings, "data"),
  };
}

/** Returns a student number, unless it is the name of a variable that Canvas could not expand. */
export function readStudentNumber(
  object: JsonObject | undefined,
  name: string,
): string | undefined {
  const text = readJsonText(object, name);
  return text?.startsWith("$") ? undefined : text;
}

/** Returns a person's full name, from a message or from a list of participants. */
export function readPersonName(person: JsonObject | undefined): string | undefined {
  const names = [readJsonText(person, "given_name"), readJsonText(person, "family_name")];
  return readJsonText(person, "name") ??
    (names.filter((name) => name !== undefined).join(" ") || undefined);
}

/** Checks the claims that the message for an opened link must have (LTI Core 1.3, section 5.3). */
function assertLinkClaims(payload: JsonObject): void {
  readRequiredText(payload, `${LTI_CLAIM_PREFIX}target_link_uri`);
  const link = toJsonObject(payload[`${LTI_CLAIM_PREFIX}resource_link`]);
  if (link?.id === undefined) throw new PlatformError("The message has no resource link");
  if (!Array.isArray(payload[`${LTI_CLAIM_PREFIX}roles`])) {
    throw new PlatformError("The message has no roles");
  }
}

function readRequiredText(object: JsonObject, name: string): string {
  const text = readJsonText(object, name);
  if (text === undefined) throw new PlatformError(`The message has no ${name}`);
  return text;
}

/**
 * Returns a text field of a JSON object, or undefined if the field is missing, empty or not a text.
 */
export function readJsonText(object: JsonObject | undefined, name: string): string | undefined {
  const value = object?.[name];
  // Remove NUL characters, which databases reject.
  const text = typeof value === "string" ? value.replaceAll("\0", "").trim() : "";
  return text === "" ? undefined : text;
}

export function readJsonTextList(object: JsonObject | undefined, name: string): string[] {
  const value = object?.[name];
  return Array.isArray(value) ? value.filter((each) => typeof each === "string") : [];
}

export function toJsonObject(value: unknown): JsonObject | undefined {
  return typeof value === "object" && value !== null && !Array.isArray(value)
    ? value as JsonObject
    : undefined;
}
