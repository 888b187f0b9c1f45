import { SubmitError } from "./submit_error.ts";

/** A response with its JSON, which is empty if the body is something else. */
export interface Answer {
  readonly response: Response;
  readonly body: Record<string, unknown>;
}

const ATTEMPT_MS_MAX = 30_000;
/** Pauses before the repeats. Together they outlast the restart of a site. */
const REPEAT_DELAYS_MS = [1_000, 2_000, 4_000, 8_000, 16_000];

/**
 * Sends a request until the site says what became of it. Every attempt must have the same
 * Idempotency-Key, so that the request takes effect once.
 *
 * @returns the answer, or the reason why the outcome stays unknown.
 */
export async function repeatUntilAnswered(
  send: (signal: AbortSignal) => Promise<Response>,
  sleep: (ms: number) => Promise<void>,
): Promise<Answer | Error> {
  let result = await sendOnce(send);
  for (const delayMs of REPEAT_DELAYS_MS) {
    if (!(result instanceof Error)) break;
    await sleep(delayMs);
    result = await sendOnce(send).then(doubtRefusal, (error: SubmitError) => error);
  }
  const isUnknown = !(result instanceof Error) && readErrorCode(result) === "outcome-unknown";
  return isUnknown ? new Error("the site was interrupted") : result;
}

/** Returns an error if the request may or may not have had an effect. */
async function sendOnce(send: (signal: AbortSignal) => Promise<Response>): Promise<Answer | Error> {
  try {
    const response = await send(AbortSignal.timeout(ATTEMPT_MS_MAX));
    const answer = { response, body: parseObject(await response.text()) };
    const code = readErrorCode(answer);
    if (code === "still-running") return new Error("the site is still working on it");
    // A proxy in front of the site may give up after the site has done the work.
    const isFromProxy = response.status >= 500 && code === undefined;
    return isFromProxy ? new Error(`status ${response.status}`) : answer;
  } catch (error) {
    if (error instanceof SubmitError) throw error;
    return error as Error;
  }
}

/** A site that fails, or no longer knows the token, cannot say what an earlier attempt did. */
function doubtRefusal(result: Answer | Error): Answer | Error {
  if (result instanceof Error) return result;
  const { status } = result.response;
  return status === 401 || status >= 500 ? new Error(`status ${status}`) : result;
}

function readErrorCode({ body }: Answer): unknown {
  return (body.error as { code?: unknown } | undefined)?.code;
}

function parseObject(text: string): Record<string, unknown> {
  try {
    return JSON.parse(text) ?? {};
  } catch {
    return {};
  }
}
