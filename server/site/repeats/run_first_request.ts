import type { Context } from "fresh";
import { statusOfError } from "@/server/http/describe_error.ts";
import type { State } from "../state.ts";
import { createReceipt, readReceipt } from "./form_receipt.ts";
import type { KeyCleaner } from "./key_cleaner.ts";
import type { KeyedRequest } from "./keyed_request.ts";
import { CLAIM_MS, deleteKey, ROW_BYTES, updateKey } from "./request_keys.ts";
import { sealAnswer } from "./sealed_answer.ts";
import { findLearnerAfter } from "./sender.ts";

/** Refusals that changed nothing, and that the same request may not get again. */
const TEMPORARY_STATUSES = [408, 429, 503];
/** Maximum size of a stored answer. Only previews and replays, which change nothing, are larger. */
const ANSWER_BYTES_MAX = 256 * 1024;
const RENEWAL_INTERVAL_MS = CLAIM_MS / 6;

/** Runs a request whose key this process has claimed, and stores the answer for its repeats. */
export async function runFirstRequest(
  ctx: Context<State>,
  request: KeyedRequest,
  cleaner: KeyCleaner,
): Promise<Response> {
  const { db, log } = ctx.state.services;
  // A failure to keep the key must not take the real answer from the sender.
  const logFailure = (error: unknown) =>
    log({ level: "error", event: "cannot-store", error: String(error) });
  const setRunningUntil = (ms: number) =>
    updateKey(db, request, { running_until_ms: ms }).catch(logFailure);
  const renewal = setInterval(() => setRunningUntil(Date.now() + CLAIM_MS), RENEWAL_INTERVAL_MS);
  try {
    await forgetPreviousForm(ctx, request).catch(logFailure);
    await cleaner.countBytes(ROW_BYTES).catch(logFailure);
    const answer = await ctx.next();
    await storeAnswer(ctx, { request, answer, cleaner }).catch(logFailure);
    return answer;
  } catch (error) {
    // Routes throw refusals before they change anything, but a crash may come after a change.
    if (statusOfError(error) === 500) await setRunningUntil(0);
    else await deleteKey(db, request).catch(logFailure);
    throw error;
  } finally {
    clearInterval(renewal);
  }
}

async function forgetPreviousForm(ctx: Context<State>, request: KeyedRequest): Promise<void> {
  const receipt = readReceipt(ctx);
  if (!request.isForm || receipt === undefined || receipt.keyHash === request.keyHash) return;
  await deleteKey(ctx.state.services.db, receipt);
}

async function storeAnswer(ctx: Context<State>, { request, answer, cleaner }: {
  readonly request: KeyedRequest;
  readonly answer: Response;
  readonly cleaner: KeyCleaner;
}): Promise<void> {
  const { db } = ctx.state.services;
  // A program sends a new key once it has removed the cause of a refusal, but a form cannot.
  const isTemporary = request.isForm
    ? answer.status >= 400
    : TEMPORARY_STATUSES.includes(answer.status);
  if (isTemporary) return await deleteKey(db, request);
  if (request.isForm) answer.headers.append("Set-Cookie", createReceipt(ctx, request));
  const sealed = await sealAnswer(answer, request.secret);
  if (sealed.length > ANSWER_BYTES_MAX) return await deleteKey(db, request);
  const learner = await findLearnerAfter(ctx, answer);
  await updateKey(db, request, {
    answer: sealed,
    bytes: ROW_BYTES + sealed.length,
    learner_id: learner?.id ?? null,
    has_account: Number(learner?.hasAccount === true),
  });
  await cleaner.countBytes(sealed.length);
}
