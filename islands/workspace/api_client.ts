import type { CheckResult, SourcePosition, TraceEvent } from "@/engine/types.ts";
import type { ProgramWarning } from "@/engine/world/guest.ts";
import type { LanguageName } from "@/languages/languages.ts";
import type { DeepCheckState } from "@/lib/deep_check_state.ts";
import type { MistakeHintState } from "@/lib/mistake_hint.ts";
import { formatRetryDelay } from "@/lib/format_retry_delay.ts";
import { SOURCE_BYTES_MAX, SOURCE_SIZE_MAX } from "@/lib/program_size.ts";
import type { HandlerCall } from "@/lib/raft_lab/record_cluster.ts";
import type { ShownHints } from "@/lib/workspace/exercise_work.ts";
import { getPageOwner } from "../owner/page_owner.ts";
import type { ReplayOutcome } from "../run/protocol.ts";

/** The fields of a verdict that the page uses. */
export interface SubmissionVerdict {
  readonly verdict: "passed" | "failed" | "ran out" | "not gradable" | "our fault";
  readonly reason: string;
  readonly position?: SourcePosition;
  readonly score: number;
  readonly scoreReason?: string;
  readonly warnings?: readonly ProgramWarning[];
  readonly checks: readonly CheckResult[];
}

/** The fields of a submission that the page uses. */
export interface Submission {
  readonly id: string;
  readonly createdAt: string;
  readonly state: "queued" | "running" | "done";
  readonly verdict: SubmissionVerdict | null;
  readonly scoreNote?: string;
  readonly firstFailure?: CheckResult;
  readonly deepCheck?: DeepCheckState & { readonly failures: readonly CheckResult[] };
}

/** A submission in the list of attempts, which contains only part of its verdict. */
export interface ListedAttempt extends Omit<Submission, "verdict"> {
  readonly verdict: Pick<SubmissionVerdict, "verdict" | "score"> | null;
  readonly language: LanguageName;
  /** Number of comments. */
  readonly comments: number;
}

/** A learner's program for an exercise. */
export interface SentProgram {
  readonly slug: string;
  readonly source: string;
  /** Default: TypeScript. */
  readonly language?: LanguageName;
}

/** A failed request to the server, with a message for the learner. */
export class ApiError extends Error {
  override name = "ApiError";
  constructor(message: string, readonly status = 0, readonly code?: string) {
    super(message);
  }
}

export interface ApiOptions {
  readonly fetch?: typeof fetch;
  readonly sleep?: (ms: number) => Promise<void>;
}

/** Returns why the server would reject a program, or undefined if it can be sent. */
export function findSourceError(source: string): string | undefined {
  if (source.trim() === "") return "The file is empty. Write a program first.";
  const bytes = new TextEncoder().encode(source).length;
  if (bytes <= SOURCE_BYTES_MAX) return undefined;
  const sizeKib = (bytes / 1024).toFixed(1);
  return `The file has ${sizeKib} KiB. The limit is ${SOURCE_SIZE_MAX}.`;
}

/**
 * Submits a program for grading.
 *
 * @throws ApiError if it was not stored.
 */
export async function submitProgram(
  program: SentProgram,
  options: ApiOptions = {},
): Promise<{ id: string; url: string }> {
  return await request("/api/submissions", {
    ...options,
    method: "POST",
    body: JSON.stringify(program),
  }) as { id: string; url: string };
}

/**
 * Stores a program under a short link that opens it in the Raft lab.
 *
 * @throws ApiError if it may not be shared.
 */
export async function shareProgram(program: SentProgram): Promise<{ url: string }> {
  const body = JSON.stringify(program);
  return await request("/api/shares", { method: "POST", body }) as { url: string };
}

/** Length of a learner's run that breaks a task's program, compared with other solutions. */
export interface TaskStanding {
  /** Number of actions in this run until a property broke. */
  readonly steps: number;
  /** Fewest steps with which the learner has solved the task. */
  readonly own: number;
  /** Fewest steps with which the task has been solved. */
  readonly fewest: number;
  /** Value of `fewest` before this run. */
  readonly previous: number;
  readonly mistake: string;
}

/**
 * Submits a run that breaks the program of a task.
 *
 * @throws ApiError if no property breaks in it.
 */
export async function submitTaskRun(task: string, actions: string): Promise<TaskStanding> {
  const body = JSON.stringify({ actions });
  return await request(`/api/break/${task}`, { method: "POST", body }) as TaskStanding;
}

/**
 * The mistake in a task's program, and a run that breaks one of its properties. The run has the
 * format of the lab's links.
 */
export interface TaskSolution {
  readonly mistake: string;
  readonly run: string;
}

/**
 * Returns the solution of a task of "Break it".
 *
 * @throws ApiError
 */
export async function readTaskSolution(task: string): Promise<TaskSolution> {
  return await request(`/api/break/${task}/solution`, {}) as TaskSolution;
}

/**
 * Runs the program of a day's task on the server.
 *
 * @returns What all handlers did, in order.
 * @throws ApiError
 */
export async function recordTaskRun(
  date: string,
  run: { readonly actions: string; readonly untilMs: number },
): Promise<readonly HandlerCall[]> {
  const body = JSON.stringify(run);
  const { calls } = await request(`/api/break/day/${date}/calls`, { method: "POST", body }) as {
    calls: readonly HandlerCall[];
  };
  return calls;
}

/**
 * Requests a hint by its number.
 *
 * @returns All hints shown so far, as HTML.
 * @throws ApiError
 */
export async function requestHint(slug: string, number: number): Promise<ShownHints> {
  return await request(`/api/exercises/${slug}/hints`, {
    method: "POST",
    body: JSON.stringify({ number }),
  }) as ShownHints;
}

/**
 * Returns the learner's attempts, newest first.
 *
 * @throws ApiError
 */
export async function listAttempts(
  slug: string,
  options: ApiOptions = {},
): Promise<readonly ListedAttempt[]> {
  return await request(`/api/exercises/${slug}/attempts`, options) as readonly ListedAttempt[];
}

/**
 * Returns the learner's latest attempt that passed. Prefers one in `language`.
 *
 * @throws ApiError
 */
export async function findPassedAttempt(
  slug: string,
  language: LanguageName,
): Promise<ListedAttempt | undefined> {
  const passes = (await listAttempts(slug)).filter(({ verdict }) => verdict?.verdict === "passed");
  return passes.find((pass) => pass.language === language) ?? passes.at(0);
}

/**
 * Returns the program of one of the learner's attempts.
 *
 * @throws ApiError
 */
export async function readAttempt(id: string, options: ApiOptions = {}): Promise<string> {
  const { source } = await request(`/api/submissions/${id}`, options) as { source: string };
  return source;
}

/**
 * Returns one of the learner's submissions.
 *
 * @throws ApiError
 */
export async function readSubmission(id: string): Promise<Submission> {
  return await request(`/api/submissions/${id}`, {}) as Submission;
}

/**
 * Returns the deep check of a submission, if it has one.
 *
 * @throws ApiError
 */
export async function readDeepCheck(id: string): Promise<Submission["deepCheck"]> {
  return (await readSubmission(id)).deepCheck;
}

/**
 * Replays a run on the server: see `server/submissions/grader/replays.ts`.
 *
 * @throws ApiError
 */
export async function replayOnServer<Outcome = ReplayOutcome>(
  id: string,
  replayRequest: Readonly<Record<string, unknown>>,
  of: "submissions" | "shares" = "submissions",
): Promise<Outcome> {
  const body = JSON.stringify(replayRequest);
  return await request(`/api/${of}/${id}/plays`, { method: "POST", body }) as Outcome;
}

/**
 * Stores a run under a short link, and returns its path.
 *
 * @throws ApiError
 */
export async function storeSharedRun(
  run: { shared: string; program?: string; submission?: string },
): Promise<string> {
  const body = JSON.stringify(run);
  return (await request("/api/shares", { method: "POST", body }) as { url: string }).url;
}

/**
 * Returns the reference solution's run under the schedule with which a check failed.
 *
 * @throws ApiError
 */
export async function readReferenceRun(id: string, check: string): Promise<readonly TraceEvent[]> {
  const query = new URLSearchParams({ check });
  const { events } = await request(`/api/submissions/${id}/reference?${query}`, {}) as {
    events: readonly TraceEvent[];
  };
  return events;
}

/**
 * Reads the hint that names a submission's likely mistake, or opens it with POST.
 *
 * @throws ApiError
 */
export async function requestMistakeHint(
  id: string,
  method: "GET" | "POST",
): Promise<MistakeHintState> {
  return await request(`/api/submissions/${id}/hint`, { method }) as MistakeHintState;
}

const POLL_DELAY_MS_MIN = 150;
const POLL_DELAY_MS_MAX = 3_000;

/** Options for polling a submission. */
export interface PollOptions extends ApiOptions {
  readonly signal?: AbortSignal;
  /** Called after each failed request that will be repeated. */
  readonly onFailure?: () => void;
}

/**
 * Polls a submission at growing intervals until it is graded. Since the submission is stored,
 * polling continues through outages.
 *
 * @throws ApiError if the server has no such submission of this learner.
 */
export async function waitForVerdict(
  id: string,
  onState: (submission: Submission) => void,
  options: PollOptions = {},
): Promise<Submission> {
  const sleep = options.sleep ?? pause;
  for (let delayMs = POLL_DELAY_MS_MIN;; delayMs = Math.min(delayMs * 1.4, POLL_DELAY_MS_MAX)) {
    await sleep(delayMs);
    options.signal?.throwIfAborted();
    try {
      const submission = await request(`/api/submissions/${id}`, options) as Submission;
      onState(submission);
      if (submission.state === "done") return submission;
    } catch (error) {
      options.signal?.throwIfAborted();
      // Retrying cannot help if the submission belongs to another learner. Other errors may be
      // temporary.
      if (error instanceof ApiError && [401, 403, 404, 409].includes(error.status)) throw error;
      options.onFailure?.();
    }
  }
}

function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

async function request(
  path: string,
  options: ApiOptions & { method?: string; body?: string; signal?: AbortSignal },
): Promise<unknown> {
  const { fetch: send = getPageOwner().fetch, method = "GET", body, signal } = options;
  const headers: Record<string, string> = { Accept: "application/json" };
  if (body !== undefined) headers["Content-Type"] = "application/json";
  let response: Response;
  try {
    response = await send(path, { method, headers, body, signal });
  } catch (error) {
    if (signal?.aborted) throw error;
    throw new ApiError("The server cannot be reached. Your program is safe. Try again.");
  }
  const text = await response.text().catch(() => "");
  if (response.ok) {
    try {
      return JSON.parse(text);
    } catch {
      throw new ApiError("The server sent an invalid response. Try again.", response.status);
    }
  }
  throw new ApiError(describeRefusal(response, text), response.status, readError(text, "code"));
}

function describeRefusal(response: Response, body: string): string {
  const { status } = response;
  const message = readError(body, "message");
  if (status === 401 || status === 403) {
    return message ??
      "The server refuses requests from this page. Reload the page: your draft is kept.";
  }
  if (status === 429) {
    const seconds = Number(response.headers.get("retry-after"));
    return seconds > 0
      ? `Too many requests. Try again ${formatRetryDelay(seconds)}.`
      : "Too many requests. Wait a moment and try again.";
  }
  // Responses with this header also contain a message for the learner.
  const hasMessage = response.headers.has("retry-after");
  if (status >= 500 && !(hasMessage && message !== undefined)) {
    return "The server has a problem. Your program is safe. Try again in a minute.";
  }
  return message ?? `The server rejected the request (${status}).`;
}

function readError(body: string, field: "code" | "message"): string | undefined {
  try {
    const text: unknown = JSON.parse(body).error[field];
    return typeof text === "string" && text !== "" ? text : undefined;
  } catch {
    return undefined;
  }
}
