import { useState } from "preact/hooks";
import type { AttemptSummary } from "@/components/AttemptList.tsx";
import { getLanguage, type LanguageName } from "@/languages/languages.ts";
import { followSubmission, type GradingStatus } from "../live/follow_submission.ts";
import { getPageOwner } from "../owner/page_owner.ts";
import { refreshPath } from "../path/use_path.ts";
import {
  ApiError,
  findSourceError,
  listAttempts,
  type ListedAttempt,
  readSubmission,
  type Submission,
  submitProgram,
} from "./api_client.ts";
import type { RunOrSubmit, RunResultOptions } from "./use_run_result.ts";

/** A stored submission. The page is waiting for its verdict. */
interface StoredSubmission {
  readonly id: string;
  readonly url: string;
  readonly createdAt: string;
}

interface Attempt extends AttemptSummary {
  /** True if a check has failed, and the verdict is still to come. */
  readonly isFailing?: boolean;
}

/** Submits programs, and lists the learner's attempts. */
export function useSubmission(
  { slug, language, attempts: initialAttempts, showsPoints, read, staging }: RunResultOptions,
  startOperation: () => RunOrSubmit,
) {
  const [attempts, setAttempts] = useState(initialAttempts);
  const [isSubmitting, setSubmitting] = useState(false);
  const ownAttempts = selectAttempts(attempts, language);

  const send = async () => {
    const operation = startOperation();
    const source = read();
    const refusal = findSourceError(source);
    if (refusal !== undefined) return operation.show({ kind: "refused", message: refusal });
    setSubmitting(true);
    operation.show({ kind: "sending" });
    try {
      const newSubmission = await submitProgram({ slug, source, language });
      await follow(operation, { ...newSubmission, createdAt: new Date().toISOString() });
    } catch (error) {
      showFailure(operation, error, { retry: send });
    } finally {
      setSubmitting(false);
    }
  };

  /** Follows a submission and shows its progress until it has a verdict. Never rejects. */
  const follow = async (operation: RunOrSubmit, stored: StoredSubmission): Promise<void> => {
    const { id, url } = stored;
    let firstFailure: GradingStatus["firstFailure"];
    const showProgress = (gradingStatus: GradingStatus) => {
      firstFailure = gradingStatus.firstFailure;
      const attempt = toWaitingAttempt(stored, language, gradingStatus);
      setAttempts((previous) => [attempt, ...previous.filter((other) => other.id !== id)]);
      operation.show({ kind: "grading", id, url, gradingStatus });
    };
    showProgress({ progress: { state: "queued" }, isDisconnected: false });
    try {
      const submission = await followSubmission(id, showProgress);
      // The next Run needs the verdict, even if the list below is late.
      const graded = toAttempt({ ...submission, language, comments: 0 });
      setAttempts((previous) => previous.map((each) => each.id === id ? graded : each));
      if (submission.verdict?.verdict === "passed") {
        refreshPath();
        if (staging.request !== undefined) staging.record(staging.request.stages.length);
      }
      operation.show({ kind: "graded", url, submission, firstFailure, showsPoints });
    } catch (error) {
      return showFailure(operation, error, { url, retry: () => follow(operation, stored) });
    }
    // Ignore errors of this request: the verdict is already shown.
    const newAttempts = await listAttempts(slug).catch(() => undefined);
    if (newAttempts !== undefined) setAttempts(newAttempts.map(toAttempt));
  };

  const showAttempt = (id: string, isQuiet = false) =>
    lookUpAttempt(id, { attempts: ownAttempts, showsPoints, isQuiet, startOperation, follow });
  return {
    attempts,
    hasPassed: attempts.some(({ standing }) => standing === "passed"),
    failedSubmission: findFailedSubmission(attempts, language),
    isSubmitting,
    send,
    /** Shows the result of an attempt in this language. Ignores those in other languages. */
    showAttempt: (id: string) => showAttempt(id),
    /** For a learner who returns to the page. Undefined without an attempt in this language. */
    showNewestAttempt: ownAttempts.at(0) && (() => showAttempt(ownAttempts[0].id, true)),
  };
}

/** Returns the id of the newest failed attempt in a language, unless a later one has passed. */
export function findFailedSubmission(
  attempts: readonly Attempt[],
  language: LanguageName,
): string | undefined {
  const hasFailed = ({ standing, isFailing }: Attempt) => standing === "failed" || isFailing;
  const judged = selectAttempts(attempts, language)
    .find((attempt) => attempt.standing === "passed" || hasFailed(attempt));
  return judged && hasFailed(judged) ? judged.id : undefined;
}

function selectAttempts(
  attempts: readonly AttemptSummary[],
  language: LanguageName,
): AttemptSummary[] {
  return attempts.filter((each) => getLanguage(each.language).name === language);
}

interface LookUpOptions {
  /** Newest first. */
  readonly attempts: readonly AttemptSummary[];
  readonly showsPoints: boolean;
  /** True if the learner has not asked for the result, and so needs no error message. */
  readonly isQuiet: boolean;
  readonly startOperation: () => RunOrSubmit;
  readonly follow: (operation: RunOrSubmit, stored: StoredSubmission) => Promise<void>;
}

/** Shows an attempt's verdict, or its progress. Never rejects. */
async function lookUpAttempt(id: string, options: LookUpOptions): Promise<void> {
  const { attempts, showsPoints, isQuiet, startOperation, follow } = options;
  const attempt = attempts.find((each) => each.id === id);
  if (attempt === undefined) return;
  const url = `/submissions/${id}`;
  const operation = startOperation();
  if (isWaiting(attempt.standing)) return await follow(operation, { ...attempt, url });
  try {
    const submission = await readSubmission(id);
    const isSuperseded = attempt !== attempts[0];
    operation.show({
      kind: "graded",
      url,
      submission,
      showsPoints,
      isEarlier: true,
      isSuperseded,
      isQuiet,
    });
  } catch (error) {
    if (!isQuiet) showFailure(operation, error, { url, retry: () => lookUpAttempt(id, options) });
  }
}

function isWaiting(standing: AttemptSummary["standing"]): boolean {
  return standing === "queued" || standing === "running";
}

/** Shows an error. If the learner was signed out, tries again after the next sign-in. */
function showFailure(operation: RunOrSubmit, error: unknown, { url, retry }: {
  readonly url?: string;
  readonly retry: () => void;
}): void {
  const owner = getPageOwner();
  if (owner.ownership === "own") {
    const message = error instanceof ApiError ? error.message : String(error);
    return operation.show({ kind: "refused", message, url });
  }
  operation.show({ kind: "waiting for sign-in", ownership: owner.ownership, url });
  // Do not try again if another Run or Submit has started since.
  owner.waitForOwner().then(() => operation.isLatest() && retry());
}

function toWaitingAttempt(
  { id, createdAt }: StoredSubmission,
  language: LanguageName,
  { progress, firstFailure }: GradingStatus,
): Attempt {
  const standing = displayedState(progress.state);
  const isFailing = firstFailure !== undefined;
  return { id, language, createdAt, standing, score: null, comments: 0, isFailing };
}

function displayedState(state: Submission["state"]): "queued" | "running" {
  return state === "queued" ? "queued" : "running";
}

function toAttempt(
  { id, language, createdAt, state, verdict, comments }: ListedAttempt,
): AttemptSummary {
  const standing = verdict?.verdict ?? displayedState(state);
  return { id, language, createdAt, standing, score: verdict?.score ?? null, comments };
}
