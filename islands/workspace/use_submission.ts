import { useEffect, useRef, useState } from "preact/hooks";
import type { AttemptSummary } from "@/components/AttemptList.tsx";
import { getLanguage, type LanguageName } from "@/languages/languages.ts";
import { loadModule } from "../lazy/load_module.ts";
import type { GradingStatus } from "../live/follow_submission.ts";
import { getPageOwner } from "../owner/page_owner.ts";
import { refreshPath } from "../path/use_path.ts";
import { ApiError, OUTCOME_UNKNOWN } from "../request/api_error.ts";
import { findSourceError, listAttempts, readSubmission } from "./api_client.ts";
import { createSubmitter, type Submit } from "./create_submitter.ts";
import { type Attempt, isWaiting, toAttempt, useAttempts } from "./use_attempts.ts";
import type { RunOrSubmit, RunResultOptions } from "./use_run_result.ts";

/** A stored submission. The page is waiting for its verdict. */
interface StoredSubmission {
  readonly id: string;
  readonly createdAt: string;
}

/** Submits programs, and lists the learner's attempts. */
export function useSubmission(options: RunResultOptions, startOperation: () => RunOrSubmit) {
  const { slug, language, showsPoints, read } = options;
  const { attempts, follow, refresh } = useFollowedAttempts(options);
  const [isSubmitting, setSubmitting] = useState(false);
  const ownAttempts = selectAttempts(attempts, language);
  const sourcesById = useRef(new Map<string, string | undefined>()).current;
  const [loaded] = selectAttempts(options.attempts, language);
  if (loaded) sourcesById.set(loaded.id, options.sourceByLanguage[language]);
  const submit = useSubmitter(language);
  usePathRefresh(attempts);

  const send = async (source = read()): Promise<void> => {
    if (isSubmitting) return;
    const operation = startOperation();
    const refusal = findSourceError(source);
    if (refusal !== undefined) return operation.show({ kind: "refused", message: refusal });
    setSubmitting(true);
    operation.show({ kind: "sending" });
    try {
      const [last] = ownAttempts;
      if (last && sourcesById.get(last.id) === source && await isNewestAndWaiting(slug, last)) {
        return void follow(operation, last);
      }
      const { id } = await submit({ slug, source, language }, () => {
        operation.show({ kind: "unanswered" });
        setSubmitting(false);
      });
      sourcesById.set(id, source);
      follow(operation, { id, createdAt: new Date().toISOString() });
    } catch (error) {
      const isUnknown = error instanceof ApiError && error.code === OUTCOME_UNKNOWN;
      if (!isUnknown) return showFailure(operation, error, { retry: () => send(source) });
      operation.show({ kind: "unanswered", isFinal: true });
      refresh();
    } finally {
      setSubmitting(false);
    }
  };

  const showAttempt = (id: string, isQuiet = false) =>
    lookUpAttempt(id, { attempts: ownAttempts, showsPoints, isQuiet, startOperation, follow });
  return {
    attempts,
    ownAttempts,
    hasPassed: attempts.some(({ standing }) => standing === "passed"),
    failedSubmission: findFailedSubmission(attempts, language),
    isSubmitting,
    send,
    /** Shows the result of an attempt in this language. Ignores those in other languages. */
    showAttempt: (id: string) => showAttempt(id),
    /** For a learner who returns to the page. Undefined without an attempt in this language. */
    showLatestAttempt: ownAttempts.at(0) &&
      (() => showAttempt(options.memory.read().attemptId ?? ownAttempts[0].id, true)),
  };
}

function useSubmitter(language: LanguageName): Submit {
  const submitters = useRef(new Map<LanguageName, Submit>()).current;
  if (!submitters.has(language)) submitters.set(language, createSubmitter());
  return submitters.get(language)!;
}

/** Streams the progress of one attempt per language: a browser has only six connections to a site. */
function useFollowedAttempts({ slug, language, attempts: initial, showsPoints }: RunResultOptions) {
  const streams = useRef(new Map<LanguageName, { id: string; stop: AbortController }>()).current;
  const isFollowed = (id: string) => streams.get(language)?.id === id;
  const { attempts, update, refresh } = useAttempts(slug, initial, isFollowed);

  /** Shows a submission's progress until its verdict, or until another is followed. Never rejects. */
  const follow = async (operation: RunOrSubmit, stored: StoredSubmission): Promise<void> => {
    const { id, createdAt } = stored;
    const url = `/submissions/${id}`;
    const stop = new AbortController();
    const attempt = { id, createdAt, language, verdict: null, comments: 0 };
    let firstFailure: GradingStatus["firstFailure"];
    const showProgress = (gradingStatus: GradingStatus) => {
      firstFailure = gradingStatus.firstFailure;
      const { state } = gradingStatus.progress;
      update([{ ...toAttempt({ ...attempt, state }), isFailing: firstFailure !== undefined }]);
      operation.show({ kind: "grading", id, url, createdAt, gradingStatus });
    };
    showProgress({ progress: { state: "queued" }, isDisconnected: false });
    // The learner may have opened another attempt while this one was being sent.
    if (!operation.isLatest()) return;
    streams.get(language)?.stop.abort();
    streams.set(language, { id, stop });
    try {
      const { followSubmission } = await loadModule(() => import("../live/follow_submission.ts"));
      const submission = await followSubmission(id, showProgress, { signal: stop.signal });
      update([toAttempt({ ...attempt, ...submission })]);
      operation.show({ kind: "graded", url, submission, firstFailure, showsPoints });
      await refresh();
    } catch (error) {
      showFailure(operation, error, { url, retry: () => follow(operation, stored) });
    }
  };
  return { attempts, follow, refresh };
}

/** Updates the learner's path after each new pass. */
function usePathRefresh(attempts: readonly Attempt[]): void {
  const passCount = attempts.filter(({ standing }) => standing === "passed").length;
  const firstCount = useRef(passCount).current;
  useEffect(() => {
    if (passCount > firstCount) refreshPath();
  }, [passCount]);
}

/** Returns whether an attempt still waits, and no page has submitted another one since. */
async function isNewestAndWaiting(slug: string, attempt: Attempt): Promise<boolean> {
  return isWaiting(attempt) && (await listAttempts(slug).catch(() => [])).at(0)?.id === attempt.id;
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
  if (isWaiting(attempt)) return await follow(operation, attempt);
  const isSuperseded = attempt !== attempts[0];
  const attemptId = isSuperseded ? id : undefined;
  if (!isQuiet) operation.show({ kind: "loading" }, attemptId);
  try {
    const submission = await readSubmission(id);
    operation.show({
      kind: "graded",
      url,
      submission,
      showsPoints,
      isEarlier: true,
      isSuperseded,
      isQuiet,
    }, attemptId);
  } catch (error) {
    if (!isQuiet) showFailure(operation, error, { url, retry: () => lookUpAttempt(id, options) });
  }
}

/** Shows an error. If the learner was signed out, tries again after the next sign-in. */
function showFailure(operation: RunOrSubmit, error: unknown, { url, retry }: {
  readonly url?: string;
  readonly retry: () => void;
}): void {
  const owner = getPageOwner();
  if (owner.ownership === "own") {
    const message = error instanceof ApiError ? error.message : String(error);
    const isMembersOnly = error instanceof ApiError && error.code === "members-only";
    return operation.show({ kind: "refused", message, url, isMembersOnly });
  }
  operation.show({ kind: "waiting for sign-in", ownership: owner.ownership, url });
  // Do not try again if another Run or Submit has started since.
  owner.waitForOwner().then(() => operation.isLatest() && retry());
}
