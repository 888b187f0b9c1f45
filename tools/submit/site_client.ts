import { type EventSourceMessage, EventSourceParserStream } from "eventsource-parser/stream";
import type { DebugReply, DebugRequest } from "@/debugger/protocol.ts";
import { DEBUG_REPLY } from "@/sandbox/debug_shapes.ts";
import { parseShape } from "@/sandbox/parse_shape.ts";
import type { TokenOwner } from "@/server/accounts/token_owner.ts";
import type { SubmissionVerdict } from "@/server/submissions/grader/verdict.ts";
import type { GradingStatus } from "@/islands/live/follow_submission.ts";
import { EVENT_SILENCE_MS_MAX } from "@/islands/live/listen_to_events.ts";
import type { LanguageName } from "@/languages/languages.ts";
import { VERDICT_EXIT_CODES } from "../grade/exit_codes.ts";
import { EXIT_USAGE } from "../terminal/usage_error.ts";
import { describeNetworkError } from "./describe_network_error.ts";
import { type Answer, repeatUntilAnswered } from "./repeat_until_answered.ts";
import { InvalidTokenError, SUBMIT_EXIT_CODES, SubmitError } from "./submit_error.ts";

/** A site, and the token of a learner there. */
export interface SiteLogin {
  /** URL such as `https://truthlab.example`, without a slash at the end. */
  readonly server: string;
  readonly token: string;
  readonly fetch?: typeof fetch;
  readonly sleep?: (ms: number) => Promise<void>;
}

const TOKEN_PATH = "/api/token";
const TOKEN_REQUEST_MS_MAX = 60_000;

/**
 * Asks the site in whose name the token submits. Call it before `sendProgram`: if it fails, the
 * learner can be sure that nothing was submitted.
 *
 * @returns undefined if the site does not say. A busy site may still accept the program.
 * @throws SubmitError
 */
export async function fetchTokenOwner(site: SiteLogin): Promise<TokenOwner | undefined> {
  const createUnreachableError = (reason: string) =>
    new SubmitError(
      SUBMIT_EXIT_CODES.unavailable,
      `Cannot reach ${site.server} (${reason}), so nothing was submitted: check the address and ` +
        "your network, or try again later",
    );
  const signal = AbortSignal.timeout(TOKEN_REQUEST_MS_MAX);
  const response = await sendRequest(site, TOKEN_PATH, { signal }).catch((error) => {
    throw error instanceof SubmitError
      ? error
      : createUnreachableError(describeNetworkError(error));
  });
  const body = await readJson(response);
  const { status } = response;
  if (status >= 500 && readErrorMessage(body) === undefined) {
    throw createUnreachableError(`status ${status}`);
  }
  if (status === 401) throw createRefusalError(site, response, body);
  const { name, hasAccount, cohorts } = body;
  if (typeof name !== "string" || !Array.isArray(cohorts)) return undefined;
  return { name, hasAccount: hasAccount === true, cohorts };
}

/**
 * Revokes the token. Also succeeds if the site no longer knows it.
 *
 * @throws SubmitError if the token may still work.
 */
export async function revokeToken(site: SiteLogin): Promise<void> {
  const createNotRevokedError = (reason: string) =>
    new SubmitError(
      SUBMIT_EXIT_CODES.unavailable,
      `Cannot revoke the token (${reason}): revoke it at ${site.server}/account/tokens`,
    );
  const answer = await sendChange(site, TOKEN_PATH, { method: "DELETE", key: crypto.randomUUID() })
    .catch((error: SubmitError) => error);
  if (answer instanceof Error) throw createNotRevokedError(describeNetworkError(answer));
  const { response, body } = answer;
  const isFromSite = readErrorMessage(body) !== undefined;
  if (response.status === 204 || (response.status === 401 && isFromSite)) return;
  throw createNotRevokedError(`status ${response.status}`);
}

/**
 * Maximum time that the command waits before it retries. If the site asks for more, the learner
 * must decide.
 */
const WAIT_SECONDS_MAX = 120;
const SUBMIT_ATTEMPTS_MAX = 5;

/**
 * Submits a program for grading. If the site is busy, retries after the time that it asks for. If
 * the answer is lost, asks again without submitting twice.
 *
 * @throws SubmitError
 */
export async function sendProgram(
  site: SiteLogin,
  program: { readonly slug: string; readonly source: string; readonly language?: LanguageName },
  onWait: (seconds: number) => void = () => {},
): Promise<{ id: string; url: string }> {
  const sleep = site.sleep ?? pause;
  const change = { method: "POST", key: crypto.randomUUID(), json: JSON.stringify(program) };
  for (let attempt = 1;; attempt++) {
    const answer = await sendChange(site, "/api/submissions", change);
    if (answer instanceof Error) throw createUnknownOutcomeError(site, program.slug, answer);
    const { response, body } = answer;
    if (response.status === 201) return readStoredSubmission(site, body);
    const retryAfterSeconds = Number(response.headers.get("retry-after"));
    const canRetry = response.status === 429 && retryAfterSeconds > 0 &&
      retryAfterSeconds <= WAIT_SECONDS_MAX;
    if (!canRetry || attempt === SUBMIT_ATTEMPTS_MAX) {
      throw createRefusalError(site, response, body);
    }
    onWait(retryAfterSeconds);
    await sleep(retryAfterSeconds * 1000);
  }
}

/** Maximum number of reconnects in a row without news of the submission: 5 minutes of pauses. */
const RECONNECTS_MAX = 60;
const RECONNECT_DELAY_MS = 5_000;

/**
 * Waits for a submission's verdict. Reconnects if the connection is lost.
 *
 * @throws SubmitError if the site stays unreachable. The submission is still stored.
 */
export async function awaitVerdict(
  site: SiteLogin,
  { id, url }: { readonly id: string; readonly url: string },
  onWaiting: (waiting: GradingStatus) => void,
): Promise<SubmissionVerdict> {
  const sleep = site.sleep ?? pause;
  let status: GradingStatus = { progress: { state: "queued" }, isDisconnected: false };
  for (let lostConnections = 0; lostConnections < RECONNECTS_MAX; lostConnections++) {
    try {
      const verdict = await listenForVerdict(site, id, (news) => {
        lostConnections = 0;
        onWaiting(status = { ...status, ...news });
      });
      if (verdict !== undefined) return verdict;
    } catch (error) {
      if (error instanceof SubmitError) throw error;
    }
    onWaiting({ ...status, isDisconnected: true });
    await sleep(RECONNECT_DELAY_MS);
  }
  throw new SubmitError(
    SUBMIT_EXIT_CODES.unavailable,
    `The connection to ${site.server} is lost. The submission is stored, and its verdict will be at ` +
      `${site.server}${url}`,
  );
}

/** A verdict should not wait longer for its values. */
const DEBUG_REQUEST_MS_MAX = 30_000;

/** Asks the site's debugger about a submission. Returns undefined if the site is busy. */
export async function fetchDebugReply(
  site: SiteLogin,
  id: string,
  { claim, ...debug }: DebugRequest,
): Promise<DebugReply | undefined> {
  try {
    const response = await sendRequest(site, `/api/submissions/${encodeURIComponent(id)}/plays`, {
      method: "POST",
      body: JSON.stringify({ check: claim.check, schedule: claim.schedule, debug }),
      headers: { "Content-Type": "application/json" },
      signal: AbortSignal.timeout(DEBUG_REQUEST_MS_MAX),
    });
    return parseShape(DEBUG_REPLY, (await readJson(response)).reply);
  } catch {
    return undefined;
  }
}

/** Maximum length of an event, more than the longest verdict needs. The server is not trusted. */
const EVENT_LENGTH_MAX = 64 * 1024 * 1024;

/** Returns the server-sent events of a body. Calls `onData` for any data, including heartbeats. */
export function readEvents(
  body: ReadableStream<Uint8Array<ArrayBuffer>>,
  onData: () => void,
): ReadableStream<EventSourceMessage> {
  const watcher = new TransformStream<string, string>({
    transform(text, controller) {
      onData();
      controller.enqueue(text);
    },
  });
  return body.pipeThrough(new TextDecoderStream()).pipeThrough(watcher)
    .pipeThrough(new EventSourceParserStream({ maxBufferSize: EVENT_LENGTH_MAX }));
}

/** Returns the verdict, or undefined if the stream ends before there is one. */
async function listenForVerdict(
  site: SiteLogin,
  id: string,
  onNews: (news: Partial<GradingStatus>) => void,
): Promise<SubmissionVerdict | undefined> {
  const silenceAbort = new AbortController();
  let silenceTimer: ReturnType<typeof setTimeout> | undefined;
  const restartSilenceTimer = () => {
    clearTimeout(silenceTimer);
    silenceTimer = setTimeout(() => silenceAbort.abort(), EVENT_SILENCE_MS_MAX);
  };
  restartSilenceTimer();
  try {
    const path = `/api/submissions/${encodeURIComponent(id)}/events`;
    const response = await sendRequest(site, path, { signal: silenceAbort.signal });
    if (!response.ok) {
      const body = await readJson(response);
      // A server that is starting or stopping answers with 5xx: retry.
      if (response.status >= 500) return undefined;
      throw createRefusalError(site, response, body);
    }
    for await (const { event, data } of readEvents(response.body!, restartSilenceTimer)) {
      if (event === "standing") onNews({ progress: JSON.parse(data) });
      if (event === "failure") onNews({ firstFailure: JSON.parse(data) });
      if (event === "verdict") return (JSON.parse(data) as { verdict: SubmissionVerdict }).verdict;
    }
    return undefined;
  } finally {
    clearTimeout(silenceTimer);
  }
}

/** Sends a request that changes something, and repeats it if its answer is lost. */
function sendChange(
  site: SiteLogin,
  path: string,
  { method, key, json }: { readonly method: string; readonly key: string; readonly json?: string },
): Promise<Answer | Error> {
  const headers = { "Content-Type": "application/json", "Idempotency-Key": key };
  return repeatUntilAnswered(
    (signal) => sendRequest(site, path, { method, headers, body: json, signal }),
    site.sleep ?? pause,
  );
}

async function sendRequest(site: SiteLogin, path: string, init: RequestInit): Promise<Response> {
  const { server, token, fetch: send = fetch } = site;
  const headers = new Headers(init.headers);
  headers.set("Accept", "application/json, text/event-stream");
  headers.set("Authorization", `Bearer ${token}`);
  // Never send the token to the target of a redirect.
  const response = await send(server + path, { ...init, headers, redirect: "manual" });
  if (response.status < 300 || response.status >= 400) return response;
  await response.body?.cancel();
  const redirectTarget = response.headers.get("location") ?? "another place";
  throw new SubmitError(
    SUBMIT_EXIT_CODES.unavailable,
    `${server} redirects to ${redirectTarget}: ${WRONG_SITE_ADVICE}`,
  );
}

async function readJson(response: Response): Promise<Record<string, unknown>> {
  try {
    return await response.json() ?? {};
  } catch {
    return {};
  }
}

/** Returns the message of an error from the site. The error pages of proxies have none. */
function readErrorMessage(body: Record<string, unknown>): string | undefined {
  const message = (body.error as { message?: unknown } | undefined)?.message;
  return typeof message === "string" ? message : undefined;
}

function readStoredSubmission(
  site: SiteLogin,
  { id, url }: Record<string, unknown>,
): { id: string; url: string } {
  if (typeof id === "string" && typeof url === "string") return { id, url };
  throw createWrongSiteError(site);
}

/**
 * Status codes for rejected programs. The exit code is the same as for a program that cannot be
 * graded.
 */
const REJECTION_STATUS_CODES = [413, 415, 422];

function createRefusalError(
  site: SiteLogin,
  response: Response,
  body: Record<string, unknown>,
): SubmitError {
  const { status } = response;
  const message = readErrorMessage(body);
  if (message === undefined) return createWrongSiteError(site, status);
  if (status === 401) {
    const advice = `Create a new one at ${site.server}/account/tokens`;
    return new InvalidTokenError(`${message} ${advice}`);
  }
  if (status === 403) return new SubmitError(SUBMIT_EXIT_CODES.token, message);
  if (REJECTION_STATUS_CODES.includes(status)) {
    return new SubmitError(VERDICT_EXIT_CODES["not gradable"], message);
  }
  if (status === 429) {
    const retryAfterSeconds = Number(response.headers.get("retry-after"));
    return new SubmitError(
      SUBMIT_EXIT_CODES.later,
      `${message} (${new Date(Date.now() + retryAfterSeconds * 1000).toTimeString().slice(0, 8)})`,
    );
  }
  if (status >= 500) return new SubmitError(SUBMIT_EXIT_CODES.later, message);
  return new SubmitError(EXIT_USAGE, message);
}

const WRONG_SITE_ADVICE = "check the address, and whether your network wants you to sign in";

function createWrongSiteError({ server }: SiteLogin, status?: number): SubmitError {
  const suffix = status === undefined ? "" : ` (status ${status})`;
  return new SubmitError(
    SUBMIT_EXIT_CODES.unavailable,
    `${server} does not seem to be a Truthlab site${suffix}: ${WRONG_SITE_ADVICE}`,
  );
}

function createUnknownOutcomeError({ server }: SiteLogin, slug: string, cause: Error): SubmitError {
  return new SubmitError(
    SUBMIT_EXIT_CODES.unavailable,
    `Your program may or may not have been submitted (${describeNetworkError(cause)}): check at ` +
      `${server}/exercises/${slug} before you submit it again`,
  );
}

function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
