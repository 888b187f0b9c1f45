/**
 * The client for all requests that the site's scripts send to its API. Each attempt has a time limit.
 * A missing answer says nothing about the outcome, so a request that changes something has a key, and
 * is repeated until the server tells what happened.
 */
import { NOBODY } from "@/lib/page_owner.ts";
import { getPageOwner } from "../owner/page_owner.ts";
import { ApiError, OUTCOME_UNKNOWN, toApiError } from "./api_error.ts";

export interface RequestOptions {
  /** Default: GET. */
  readonly method?: "GET" | "POST" | "PUT";
  /** Sent as JSON. */
  readonly body?: unknown;
  readonly signal?: AbortSignal;
  /** True if the server runs a program to answer. That may take long, and changes nothing. */
  readonly isReplay?: boolean;
  /**
   * True for a background request that is safe to apply twice. It is also retried while the server is
   * busy, and after a crash.
   */
  readonly isBackground?: boolean;
  /** Called after each failed attempt that will be repeated. Without it, a change shows a notice. */
  readonly onRetry?: (error: ApiError) => void;
}

/** The window gets this event when `hasUnansweredChange()` changes. */
export const UNANSWERED_EVENT = "truthlab:unanswered";

/** The limit doubles with each attempt, so that a slow connection gets through in the end. */
const ANSWER_MS_FIRST = 10_000;
const ANSWER_MS_MAX = 60_000;
const PAUSE_MS_FIRST = 500;
const PAUSE_MS_MAX = 10_000;
const READ_ATTEMPTS_MAX = 2;
/** Half the time for which the server remembers the key of a POST. */
const REPEAT_MS_MAX = 12 * 3_600_000;
/** Browsers finish 64 KiB of requests after a page has closed. */
const KEEPALIVE_BYTES_MAX = 60_000;

const UNREACHABLE_MESSAGE = "The server cannot be reached. Check your connection, and try again.";
const UNKNOWN_MESSAGE = "The server's answer did not arrive, so this may or may not have been " +
  "saved. Reload the page to find out.";

/** The keys of the changes that the notice is about. */
const unansweredKeys = new Set<string>();
/** A browser's first change creates a guest. Another one before its answer would create a second. */
let firstChange: { readonly key: string; readonly ended: PromiseWithResolvers<void> } | undefined;

/**
 * Sends a request for the page's learner, and returns the JSON of its answer.
 *
 * @throws ApiError. If its code is `OUTCOME_UNKNOWN`, the request may have taken effect.
 */
export async function sendRequest<Answer>(
  path: string,
  options: RequestOptions = {},
): Promise<Answer> {
  if ((options.method ?? "GET") === "GET" || options.isReplay) return await repeat(path, options);
  if (navigator.onLine === false && !options.isBackground) throw new ApiError(UNREACHABLE_MESSAGE);
  getPageOwner().noteWork();
  const key = crypto.getRandomValues(new Uint8Array(16)).toHex();
  const showNotice = () => {
    unansweredKeys.add(key);
    dispatchEvent(new Event(UNANSWERED_EVENT));
  };
  try {
    return await repeat(path, {
      onRetry: options.isBackground ? undefined : showNotice,
      ...options,
      key,
    });
  } catch (error) {
    if (!options.isBackground || (error as ApiError).code !== OUTCOME_UNKNOWN) throw error;
  } finally {
    leaveFirstChange(key);
    if (unansweredKeys.delete(key)) dispatchEvent(new Event(UNANSWERED_EVENT));
  }
  await pause(PAUSE_MS_MAX);
  return await sendRequest(path, options);
}

/** Returns whether the outcome of a change is unknown, and its caller does not show that. */
export function hasUnansweredChange(): boolean {
  return unansweredKeys.size > 0;
}

interface KeyedOptions extends RequestOptions {
  /** Set if the request changes something. */
  readonly key?: string;
}

async function repeat<Answer>(path: string, options: KeyedOptions): Promise<Answer> {
  const { key, isBackground, isReplay, signal } = options;
  const owner = getPageOwner();
  const endMs = Date.now() + REPEAT_MS_MAX;
  let mayHaveArrived = false;
  for (let count = 0;; count++) {
    const { learnerId } = owner;
    const outcome = await attempt(path, options, count);
    signal?.throwIfAborted();
    if (!(outcome instanceof ApiError)) return outcome.answer as Answer;
    // The guest's page has passed to their account in the meantime.
    if (outcome.code === "other-account" && owner.learnerId !== learnerId) continue;
    mayHaveArrived ||= isInconclusive(outcome);
    // After one of these refusals, an earlier attempt may still have taken effect.
    const isTemporary = outcome.status === 429 || outcome.status === 503 ||
      owner.ownership !== "own";
    if (!isInconclusive(outcome) && !(isTemporary && (isBackground || mayHaveArrived))) {
      throw outcome;
    }
    if (key === undefined && !isBackground && (isReplay || count + 1 >= READ_ATTEMPTS_MAX)) {
      throw outcome;
    }
    if (Date.now() > endMs) throw new ApiError(UNKNOWN_MESSAGE, 0, OUTCOME_UNKNOWN);
    if (!mayHaveArrived) leaveFirstChange(key);
    options.onRetry?.(outcome);
    signal?.throwIfAborted();
    await pause(Math.min(PAUSE_MS_FIRST * 2 ** count, PAUSE_MS_MAX));
    if (key !== undefined || isBackground) await owner.waitForOwner();
    signal?.throwIfAborted();
  }
}

async function attempt(
  path: string,
  { method, key, isReplay, signal, ...options }: KeyedOptions,
  count: number,
): Promise<{ readonly answer: unknown } | ApiError> {
  const limitMs = isReplay ? ANSWER_MS_MAX : Math.min(ANSWER_MS_FIRST * 2 ** count, ANSWER_MS_MAX);
  const ended = AbortSignal.any([AbortSignal.timeout(limitMs), ...signal ? [signal] : []]);
  const body = JSON.stringify(options.body);
  const headers = new Headers({ Accept: "application/json" });
  if (body !== undefined) headers.set("Content-Type", "application/json");
  if (key !== undefined) headers.set("Idempotency-Key", key);
  // Browsers refuse such a request if others have used up the room, so a repeat is a plain one.
  const keepalive = key !== undefined && count === 0 && new Blob([body]).size < KEEPALIVE_BYTES_MAX;
  try {
    if (key !== undefined && getPageOwner().learnerId === NOBODY) {
      await enterFirstChange(key, ended);
    }
    const response = await getPageOwner().fetch(path, {
      method,
      headers,
      body,
      keepalive,
      signal: ended,
    });
    const text = await response.text();
    // A success without JSON comes from somebody else, such as a hotel's network.
    return response.ok ? { answer: JSON.parse(text || "null") } : toApiError(response, text);
  } catch {
    return new ApiError(UNREACHABLE_MESSAGE);
  }
}

/** Returns whether a change may have taken effect all the same. A proxy's errors have no code. */
function isInconclusive({ status, code }: ApiError): boolean {
  if (status === 503) return code === undefined;
  return status === 0 || status >= 500 || code === "still-running";
}

async function enterFirstChange(key: string, signal: AbortSignal): Promise<void> {
  const aborted = new Promise((resolve) => signal.addEventListener("abort", resolve));
  while (firstChange !== undefined && firstChange.key !== key) {
    await Promise.race([firstChange.ended.promise, aborted]);
    signal.throwIfAborted();
  }
  if (getPageOwner().learnerId === NOBODY) firstChange ??= { key, ended: Promise.withResolvers() };
}

function leaveFirstChange(key: string | undefined): void {
  if (firstChange === undefined || firstChange.key !== key) return;
  firstChange.ended.resolve();
  firstChange = undefined;
}

/** Waits about this long, so that a class does not return at once, or until the network is back. */
async function pause(ms: number): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<unknown>();
  const timer = setTimeout(resolve, ms * (0.5 + Math.random() / 2));
  addEventListener("online", resolve);
  await promise;
  clearTimeout(timer);
  removeEventListener("online", resolve);
}
