import type { PlatformTable } from "@/server/db/schema.ts";
import { SCORE_MAX } from "@/lib/score_max.ts";
import {
  LINE_ITEM_SCOPE,
  MEMBERS_SCOPE,
  readJsonText,
  readJsonTextList,
  SCORE_SCOPE,
} from "./claims.ts";
import { type PlatformClient, PlatformError } from "./platform_client.ts";
import type { LtiKey } from "./lti_key.ts";

/** A participant of a course. */
export interface CourseParticipant {
  /** The person's id at the platform. */
  readonly subject: string;
  readonly name: string | undefined;
  readonly email: string | undefined;
  readonly studentNumber: string | undefined;
  readonly roles: readonly string[];
}

/** Gradebook and participants of a platform's courses. All methods can throw PlatformError. */
export interface PlatformServices {
  /** Returns the URL of an exercise's column in the gradebook. Adds the column if it is missing. */
  ensureLineItem(
    platform: PlatformTable,
    lineItemsUrl: string,
    exercise: { readonly slug: string; readonly title: string },
  ): Promise<string>;
  /** Sends a score from 0 to 100 to the gradebook. */
  sendScore(
    platform: PlatformTable,
    lineItemUrl: string,
    score: { readonly subject: string; readonly score: number },
  ): Promise<void>;
  /** Lists all active participants of a course. */
  listParticipants(platform: PlatformTable, membersUrl: string): Promise<CourseParticipant[]>;
}

interface PlatformToken {
  readonly text: string;
  readonly usableUntilMs: number;
}

/** Safety margin: the site stops using an access token this long before it expires. */
const EXPIRY_MARGIN_MS = 60_000;
const PARTICIPANT_PAGES_MAX = 100;

interface ServiceOptions {
  readonly key: LtiKey;
  readonly client: PlatformClient;
}

/** Sends a request with an access token for one scope. */
type SendRequest = (
  platform: PlatformTable,
  scope: string,
  url: string,
  init: { readonly method?: string; readonly headers: HeadersInit; readonly body?: string },
) => Promise<Response>;

export function createPlatformServices(options: ServiceOptions): PlatformServices {
  const send = createSender(options);
  return {
    ensureLineItem: (platform, url, exercise) => ensureLineItem(send, platform, url, exercise),

    async sendScore(platform, lineItemUrl, { subject, score }) {
      const url = new URL(lineItemUrl);
      // The URL's parameters belong to the platform, and must stay.
      url.pathname += "/scores";
      const response = await send(platform, SCORE_SCOPE, url.href, {
        method: "POST",
        headers: { "Content-Type": "application/vnd.ims.lis.v1.score+json" },
        body: JSON.stringify({
          userId: subject,
          scoreGiven: score,
          scoreMaximum: SCORE_MAX,
          timestamp: new Date().toISOString(),
          activityProgress: "Completed",
          gradingProgress: "FullyGraded",
        }),
      });
      await response.body?.cancel();
    },

    async listParticipants(platform, membersUrl) {
      const participants: CourseParticipant[] = [];
      let url: string | undefined = membersUrl;
      for (let page = 0; url !== undefined && page < PARTICIPANT_PAGES_MAX; page++) {
        const response = await send(platform, MEMBERS_SCOPE, url, {
          headers: { Accept: "application/vnd.ims.lti-nrps.v2.membershipcontainer+json" },
        });
        const { members } = await response.json();
        participants.push(...readParticipants(members));
        url = response.headers.get("link")?.match(/<([^>]+)>\s*;[^,]*\brel="?next"?/)?.[1];
      }
      return participants;
    },
  };
}

function createSender(options: ServiceOptions): SendRequest {
  const tokens = new Map<string, PlatformToken>();
  return async (platform, scope, url, init) => {
    const cacheKey = `${platform.id} ${scope}`;
    const cachedToken = tokens.get(cacheKey);
    const token = cachedToken !== undefined && cachedToken.usableUntilMs > Date.now()
      ? cachedToken
      : await requestToken(options, platform, scope);
    tokens.set(cacheKey, token);
    const headers = new Headers(init.headers);
    headers.set("Authorization", `Bearer ${token.text}`);
    try {
      return await options.client.send(url, { ...init, headers });
    } catch (error) {
      // Request a new token the next time, since the platform may have revoked this one.
      tokens.delete(cacheKey);
      throw error;
    }
  };
}

async function ensureLineItem(
  send: SendRequest,
  platform: PlatformTable,
  lineItemsUrl: string,
  { slug, title }: { readonly slug: string; readonly title: string },
): Promise<string> {
  const response = await send(platform, LINE_ITEM_SCOPE, addSlugParameter(lineItemsUrl, slug), {
    headers: { Accept: "application/vnd.ims.lis.v2.lineitemcontainer+json" },
  });
  const items = await response.json();
  // Look for the slug again, since some platforms ignore the filter in the URL.
  const existingItem = Array.isArray(items) && items.find((item) => item?.resourceId === slug);
  const item = existingItem || await (await send(platform, LINE_ITEM_SCOPE, lineItemsUrl, {
    method: "POST",
    headers: { "Content-Type": "application/vnd.ims.lis.v2.lineitem+json" },
    body: JSON.stringify({ label: title, scoreMaximum: SCORE_MAX, resourceId: slug }),
  })).json();
  const url = readJsonText(item, "id");
  if (url === undefined) throw new PlatformError("The gradebook sent a column without an id");
  return url;
}

function addSlugParameter(url: string, slug: string): string {
  const filteredUrl = new URL(url);
  filteredUrl.searchParams.set("resource_id", slug);
  return filteredUrl.href;
}

function readParticipants(members: unknown): CourseParticipant[] {
  if (!Array.isArray(members)) throw new PlatformError("The platform sent no list of participants");
  return members.flatMap((member) => {
    const subject = readJsonText(member, "user_id");
    if (subject === undefined || member.status === "Inactive") return [];
    return [{
      subject,
      name: readJsonText(member, "name"),
      email: readJsonText(member, "email"),
      studentNumber: readJsonText(member, "lis_person_sourcedid"),
      roles: readJsonTextList(member, "roles"),
    }];
  });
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
  const answer = await response.json();
  const text = readJsonText(answer, "access_token");
  if (text === undefined) throw new PlatformError("The platform sent no access token");
  const lifetimeSeconds = Number(answer.expires_in) || 0;
  return { text, usableUntilMs: Date.now() + lifetimeSeconds * 1000 - EXPIRY_MARGIN_MS };
}
