import { decodeJwt, exportJWK, generateKeyPair, type JWTPayload, SignJWT } from "jose";
import { createBrowser } from "./create_browser.ts";
import { createPlatform, type Platform, type PlatformKind } from "./create_platform.ts";
import type { Unchecked } from "./http.ts";
import { DEEP_LINKING_CLAIM, JWT_BEARER, LTI_CLAIM, MEDIA_TYPES, SCOPES } from "./lti_names.ts";

export const TOOL_URL = "https://truthlab.localhost:8131";
export const TOOL = {
  url: TOOL_URL,
  loginUrl: `${TOOL_URL}/lti/login`,
  redirectUris: [`${TOOL_URL}/lti/launch`],
  keysUrl: `${TOOL_URL}/lti/keys`,
};
export const ITEM = {
  url: `${TOOL_URL}/exercises/gcounter`,
  title: "A counter that only grows",
  lineItem: { scoreMaximum: 100, resourceId: "gcounter" },
};

const toolKeys = await generateKeyPair("RS256");
const publicKey = { ...await exportJWK(toolKeys.publicKey), kid: "tool-1" };

export interface Answer {
  readonly status: number;
  readonly headers: Headers;
  readonly body: Unchecked;
}

/** Returns a platform with the smallest possible tool, for the tests of the platform itself. */
export function setUpPlatform(kind: PlatformKind) {
  const clock = { time: Date.parse("2026-12-25T19:00:00Z") };
  const origin = `https://${kind}.localhost:8130`;
  const send = (request: Request): Promise<Response> =>
    request.url.startsWith(origin) ? platform.handle(request) : answerAsTool(platform, request);
  const platform = createPlatform({ kind, origin, fetch: send, now: () => clock.time });
  platform.connectTool(TOOL);
  const sign = (claims: JWTPayload) => {
    const iat = Math.floor(clock.time / 1000);
    return new SignJWT({ iss: platform.clientId, iat, exp: iat + 3600, ...claims })
      .setProtectedHeader({ alg: "RS256", kid: publicKey.kid }).sign(toolKeys.privateKey);
  };
  const fetchJson = async (url: string, init?: RequestInit): Promise<Answer> => {
    const response = await platform.handle(new Request(url, init));
    const { status, headers } = response;
    const text = await response.text();
    return { status, headers, body: /^[[{]/.test(text) ? JSON.parse(text) : text || undefined };
  };
  const requestToken = async (scope = Object.values(SCOPES).join(" "), claims: JWTPayload = {}) => {
    const assertion = {
      sub: platform.clientId,
      aud: platform.urls.token,
      jti: crypto.randomUUID(),
    };
    const body = new URLSearchParams({
      grant_type: "client_credentials",
      client_assertion_type: JWT_BEARER,
      client_assertion: await sign({ ...assertion, ...claims }),
      scope,
    });
    return await fetchJson(platform.urls.token, { method: "POST", body });
  };
  /** Calls a service with the right media types, and by default with a new token. */
  const call = async (method: string, url: string, body?: unknown, token?: string) => {
    const headers = {
      authorization: `Bearer ${token ?? (await requestToken()).body.access_token}`,
      ...method === "GET"
        ? { accept: url.includes("/results") ? MEDIA_TYPES.results : MEDIA_TYPES.columns }
        : { "content-type": url.includes("/scores") ? MEDIA_TYPES.score : MEDIA_TYPES.column },
    };
    return await fetchJson(url, { method, headers, body: JSON.stringify(body) });
  };
  const browser = createBrowser(send);
  /** Returns the claims that the tool receives in a launch. */
  const launch = async (url: string): Promise<Unchecked> =>
    decodeJwt((await browser.visit(url)).text);
  return { platform, clock, browser, sign, fetchJson, requestToken, call, launch };
}

/** Adds a course with a teacher, the student Ada and a published link. */
export function setUpCourse(kind: PlatformKind) {
  const setUp = setUpPlatform(kind);
  const { platform, clock, call, launch, sign, fetchJson } = setUp;
  const course = platform.addCourse({ title: "Distributed Systems" });
  const teacher = platform.addPerson({ name: "Eve Elm" });
  const ada = platform.addPerson({ name: "Ada Birch", email: "ada@uni.example", number: "0041" });
  course.enroll(teacher, "teacher");
  course.enroll(ada, "student");
  const link = course.addLink(ITEM);
  course.publish(link);
  const [column] = course.readGradebook();
  const columnsUrl = column.url.replace(/\/\d+(?:\/lineitem)?(?=\?|$)/, "");
  /** Sends a score of Ada, a second later. By default it is 80 of 100. */
  const score = (fields: object = {}, columnUrl = column.url) => {
    clock.time += 1000;
    return call("POST", columnUrl.replace(/\?|$/, "/scores$&"), {
      userId: ada.id,
      scoreGiven: 80,
      scoreMaximum: 100,
      timestamp: new Date(clock.time).toISOString(),
      activityProgress: "Completed",
      gradingProgress: "FullyGraded",
      ...fields,
    });
  };
  /** Chooses links as the teacher. The answer is sent some time after it was signed. */
  const chooseLinks = async (items: readonly object[], delay = 0) => {
    const claims = await launch(course.deepLinkingUrl(teacher));
    const JWT = await sign({
      aud: platform.issuer,
      nonce: "nonce",
      [`${LTI_CLAIM}message_type`]: "LtiDeepLinkingResponse",
      [`${LTI_CLAIM}version`]: "1.3.0",
      [`${LTI_CLAIM}deployment_id`]: platform.deploymentId,
      [`${DEEP_LINKING_CLAIM}content_items`]: items,
    });
    clock.time += delay;
    const url = claims[`${DEEP_LINKING_CLAIM}deep_linking_settings`].deep_link_return_url;
    return await fetchJson(url, { method: "POST", body: new URLSearchParams({ JWT }) });
  };
  const readGrade = (index = 0) => course.readGradebook()[index].grades[ada.id];
  return {
    ...setUp,
    course,
    teacher,
    ada,
    link,
    column,
    columnsUrl,
    score,
    chooseLinks,
    readGrade,
  };
}

/** Serves the tool's keys and its login, and answers a launch with its token. */
export async function answerAsTool(platform: Platform, request: Request): Promise<Response> {
  const { origin, pathname } = new URL(request.url);
  if (pathname === "/lti/keys") return Response.json({ keys: [publicKey] });
  const fields = new URLSearchParams(await request.text());
  if (pathname === "/lti/launch") return new Response(fields.get("id_token") ?? `${fields}`);
  const query = new URLSearchParams({
    scope: "openid",
    response_type: "id_token",
    response_mode: "form_post",
    prompt: "none",
    redirect_uri: `${origin}/lti/launch`,
    state: "state",
    nonce: "nonce",
  });
  for (const name of ["client_id", "login_hint", "lti_message_hint"]) {
    query.set(name, fields.get(name)!);
  }
  return Response.redirect(`${platform.urls.authorization}?${query}`);
}
