import type { CheckResult } from "@/engine/types.ts";
import type { SubmissionProgress } from "@/lib/submission_progress.ts";
import { listenToEvents } from "./listen_to_events.ts";
import { type PollOptions, type Submission, waitForVerdict } from "../workspace/api_client.ts";

/** State of a submission that is waiting or being graded, and of the connection to the server. */
export interface GradingStatus {
  readonly progress: SubmissionProgress;
  /** True while the server is unreachable. The client reconnects automatically. */
  readonly isDisconnected: boolean;
  /** The first check that has failed, with its run. */
  readonly firstFailure?: CheckResult;
}

export interface FollowOptions extends PollOptions {
  /**
   * Constructor for event sources, replaceable in tests. If undefined, the client polls the server.
   */
  readonly Source?: typeof EventSource;
}

/**
 * Follows a submission by server-sent events until it has a verdict. Reconnects if the connection
 * is lost. If events are not available, polls the server instead.
 *
 * @throws ApiError if the server has no such submission for this learner.
 */
export async function followSubmission(
  id: string,
  onWaiting: (waiting: GradingStatus) => void,
  options: FollowOptions = {},
): Promise<Submission> {
  const { Source = globalThis.EventSource, signal } = options;
  signal?.throwIfAborted();
  let status: GradingStatus = { progress: { state: "queued" }, isDisconnected: false };
  const reportStatus = (news: Partial<GradingStatus>) => {
    // Keep the failure that is shown, so that the page does not replay its run again.
    const firstFailure = status.firstFailure ?? news.firstFailure;
    const { progress = status.progress, isDisconnected = false } = news;
    onWaiting(status = { progress, isDisconnected, ...firstFailure && { firstFailure } });
  };
  const onFailure = () => reportStatus({ isDisconnected: true });
  if (Source !== undefined) {
    const submission = await listenToSubmission(
      id,
      { reportStatus, onFailure },
      { Source, signal },
    );
    if (submission !== undefined) return submission;
  }
  return await waitForVerdict(
    id,
    ({ state, firstFailure }) => reportStatus({ progress: { state }, firstFailure }),
    { ...options, onFailure },
  );
}

/** Resolves with the graded submission, or with undefined if the server refuses to send events. */
function listenToSubmission(
  id: string,
  { reportStatus, onFailure }: {
    readonly reportStatus: (news: Partial<GradingStatus>) => void;
    readonly onFailure: () => void;
  },
  { Source, signal }: FollowOptions,
): Promise<Submission | undefined> {
  const { promise, resolve, reject } = Promise.withResolvers<Submission | undefined>();
  const close = listenToEvents(`/api/submissions/${id}/events`, {
    Source,
    on: {
      standing: (data) => reportStatus({ progress: data as SubmissionProgress }),
      failure: (data) => reportStatus({ firstFailure: data as CheckResult }),
      verdict(data) {
        close();
        resolve(data as Submission);
      },
    },
    onLost: onFailure,
    onRefused: () => resolve(undefined),
  });
  signal?.addEventListener("abort", () => {
    close();
    reject(signal.reason);
  });
  return promise;
}
