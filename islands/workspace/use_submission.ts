import { useState } from "preact/hooks";
import type { AttemptSummary } from "@/components/AttemptList.tsx";
import { getLanguage } from "@/languages/languages.ts";
import { followSubmission, type GradingStatus } from "../live/follow_submission.ts";
import { getPageOwner } from "../owner/page_owner.ts";
import { refreshPath } from "../path/use_path.ts";
import {
  ApiError,
  findSourceError,
  listAttempts,
  type ListedAttempt,
  type Submission,
  submitProgram,
  waitForVerdict,
} from "./api_client.ts";
import type { RunOrSubmit, RunResultOptions } from "./use_run_result.ts";

/** A stored submission. The page is waiting for its verdict. */
interface StoredSubmission {
  readonly id: string;
  readonly url: string;
  readonly createdAt: string;
}

/** Submits programs, and lists the learner's attempts. */
export function useSubmission(
  { slug, language, attempts: initialAttempts, showsPoints, read, staging }: RunResultOptions,
  startOperation: () => RunOrSubmit,
) {
  const [attempts, setAttempts] = useState(initialAttempts);
  const [isSubmitting, setSubmitting] = useState(false);
  const newestAttempt = attempts.find((each) => getLanguage(each.language).name === language);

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
    const { id, url, createdAt } = stored;
    let firstFailure: GradingStatus["firstFailure"];
    const showProgress = (gradingStatus: GradingStatus) => {
      firstFailure = gradingStatus.firstFailure;
      const standing = displayedState(gradingStatus.progress.state);
      const attempt = { id, language, createdAt, standing, score: null, comments: 0 };
      setAttempts((previous) => [attempt, ...previous.filter((other) => other.id !== id)]);
      operation.show({ kind: "grading", id, url, gradingStatus });
    };
    showProgress({ progress: { state: "queued" }, isDisconnected: false });
    try {
      const submission = await followSubmission(id, showProgress);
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

  /** Shows the result of the newest attempt in this language, for a learner who returns to the page. */
  const showNewestAttempt = async () => {
    const { id, createdAt, standing } = newestAttempt!;
    const url = `/submissions/${id}`;
    const operation = startOperation();
    if (isWaiting(standing)) return await follow(operation, { id, url, createdAt });
    const submission = await readGradedSubmission(id);
    if (submission !== undefined) {
      operation.show({ kind: "graded", url, submission, showsPoints, isEarlier: true });
    }
  };

  const hasPassed = attempts.some(({ standing }) => standing === "passed");
  const showNewest = newestAttempt && showNewestAttempt;
  return { attempts, hasPassed, isSubmitting, send, showNewestAttempt: showNewest };
}

/**
 * Returns a graded submission, or undefined if the server does not respond. The page then shows no
 * result, but the list of attempts links to it.
 */
async function readGradedSubmission(id: string): Promise<Submission | undefined> {
  const stopped = new AbortController();
  const onFailure = () => stopped.abort();
  return await waitForVerdict(id, () => {}, { signal: stopped.signal, onFailure })
    .catch(() => undefined);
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

function displayedState(state: Submission["state"]): "queued" | "running" {
  return state === "queued" ? "queued" : "running";
}

function toAttempt(
  { id, language, createdAt, state, verdict, comments }: ListedAttempt,
): AttemptSummary {
  const standing = verdict?.verdict ?? displayedState(state);
  return { id, language, createdAt, standing, score: verdict?.score ?? null, comments };
}
