import type { CheckResult, SourcePosition, TraceEvent } from "@/engine/types.ts";
import type { ProgramWarning } from "@/engine/world/guest.ts";
import type { LanguageName } from "@/languages/languages.ts";
import type { DeepCheckState } from "@/lib/deep_check_state.ts";
import type { MistakeHintState } from "@/lib/mistake_hint.ts";
import { SOURCE_BYTES_MAX, SOURCE_SIZE_MAX } from "@/lib/program_size.ts";
import type { HandlerCall } from "@/lib/raft_lab/record_cluster.ts";
import type { ShownHints } from "@/lib/workspace/exercise_work.ts";
import { ApiError } from "../request/api_error.ts";
import { type RequestOptions, sendRequest } from "../request/send_request.ts";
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

type RetryOptions = Pick<RequestOptions, "signal" | "onRetry">;

/** Returns why the server would reject a program, or undefined if it can be sent. */
export function findSourceError(source: string): string | undefined {
  if (source.trim() === "") return "The file is empty. Write a program first.";
  return findSizeError(source);
}

/** Returns why a program is too large to submit or to save, if it is. */
export function findSizeError(source: string): string | undefined {
  const bytes = new TextEncoder().encode(source).length;
  if (bytes <= SOURCE_BYTES_MAX) return undefined;
  const sizeKib = (bytes / 1024).toFixed(1);
  return `The file has ${sizeKib} KiB. The limit is ${SOURCE_SIZE_MAX}.`;
}

/**
 * Submits a program for grading.
 *
 * @throws ApiError
 */
export async function submitProgram(
  program: SentProgram,
  options: RetryOptions,
): Promise<{ id: string; url: string }> {
  return await sendRequest("/api/submissions", { ...options, method: "POST", body: program });
}

/**
 * Stores a program under a short link that opens it in the Raft lab.
 *
 * @throws ApiError if it may not be shared.
 */
export async function shareProgram(program: SentProgram): Promise<{ url: string }> {
  return await sendRequest("/api/shares", { method: "POST", body: program });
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
  return await sendRequest(`/api/break/${task}/solution`);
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
  const { calls } = await sendRequest<{ calls: readonly HandlerCall[] }>(
    `/api/break/day/${date}/calls`,
    { method: "POST", body: run, isReplay: true },
  );
  return calls;
}

/**
 * Requests a hint by its number.
 *
 * @returns All hints shown so far, as HTML.
 * @throws ApiError
 */
export async function requestHint(slug: string, number: number): Promise<ShownHints> {
  return await sendRequest(`/api/exercises/${slug}/hints`, { method: "POST", body: { number } });
}

/**
 * Returns the learner's attempts, newest first.
 *
 * @throws ApiError
 */
export async function listAttempts(slug: string): Promise<readonly ListedAttempt[]> {
  return await sendRequest(`/api/exercises/${slug}/attempts`);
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
export async function readAttempt(id: string): Promise<string> {
  const { source } = await sendRequest<{ source: string }>(`/api/submissions/${id}`);
  return source;
}

/**
 * Returns one of the learner's submissions.
 *
 * @throws ApiError
 */
export async function readSubmission(id: string): Promise<Submission> {
  return await sendRequest(`/api/submissions/${id}`);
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
  const options = { method: "POST", body: replayRequest, isReplay: true } as const;
  return await sendRequest(`/api/${of}/${id}/plays`, options);
}

/**
 * Stores a run under a short link, and returns its path.
 *
 * @throws ApiError
 */
export async function storeSharedRun(
  run: { shared: string; program?: string; submission?: string },
  options: RetryOptions = {},
): Promise<string> {
  return (await sendRequest<{ url: string }>("/api/shares", {
    ...options,
    method: "POST",
    body: run,
  })).url;
}

/**
 * Returns the reference solution's run under the schedule with which a check failed.
 *
 * @throws ApiError
 */
export async function readReferenceRun(id: string, check: string): Promise<readonly TraceEvent[]> {
  const query = new URLSearchParams({ check });
  const { events } = await sendRequest<{ events: readonly TraceEvent[] }>(
    `/api/submissions/${id}/reference?${query}`,
    { isReplay: true },
  );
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
  return await sendRequest(`/api/submissions/${id}/hint`, { method });
}

const POLL_DELAY_MS_MIN = 150;
const POLL_DELAY_MS_MAX = 3_000;

/** Options for polling a submission. */
export interface PollOptions {
  /** Replaceable in tests. */
  readonly read?: typeof readSubmission;
  readonly sleep?: (ms: number) => Promise<void>;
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
  const { read = readSubmission, sleep = pause } = options;
  for (let delayMs = POLL_DELAY_MS_MIN;; delayMs = Math.min(delayMs * 1.4, POLL_DELAY_MS_MAX)) {
    await sleep(delayMs);
    options.signal?.throwIfAborted();
    try {
      const submission = await read(id);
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
