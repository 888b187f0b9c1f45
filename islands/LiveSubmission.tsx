import { useEffect, useState } from "preact/hooks";
import { VerdictIcon } from "@/components/VerdictLabel.tsx";
import { createGradingHeadline } from "./live/create_grading_headline.ts";
import { followSubmission, type GradingStatus } from "./live/follow_submission.ts";
import { GradingProgress } from "./live/GradingProgress.tsx";
import { getPageOwner } from "./owner/page_owner.ts";

/** Shows the progress of a submission, and reloads the page for its first failure and its verdict. */
export default function LiveSubmission({ id, createdAt, state, shownFailure }: {
  id: string;
  createdAt: string;
  state: "queued" | "running" | "done";
  /** Name of the failed check that the page already shows. */
  shownFailure?: string;
}) {
  const [status, setStatus] = useState<GradingStatus>({
    progress: { state },
    isDisconnected: false,
  });
  useEffect(() => {
    // The learner may be reading this run, so it stays first when the page reloads with the verdict.
    if (shownFailure !== undefined) {
      history.replaceState(null, "", `?check=${encodeURIComponent(shownFailure)}${location.hash}`);
    }
    const unmounted = new AbortController();
    // After a sign-out, wait until the page's learner has signed in again.
    const reload = () => getPageOwner().waitForOwner().then(() => location.reload());
    // The server renders the run of the first failure.
    const onStatus = (status: GradingStatus) =>
      status.firstFailure !== undefined && shownFailure === undefined
        ? reload()
        : setStatus(status);
    followSubmission(id, onStatus, { signal: unmounted.signal }).then(
      reload,
      // The server rejected the request. After a reload, the page explains why.
      () => unmounted.signal.aborted ? undefined : reload(),
    );
    return () => unmounted.abort();
  }, []);
  const { title, detail, verdict } = createGradingHeadline(status);
  return (
    <section aria-label="Progress" class="rounded-xl border border-line bg-panel px-5 py-5">
      <div role="status" class="flex items-start gap-3">
        <span aria-hidden="true" class="contents">
          <VerdictIcon verdict={verdict} class="mt-0.5 h-6 w-6" />
        </span>
        <div class="min-w-0">
          <p class="text-xl font-semibold tracking-tight tabular-nums">{title}</p>
          <p class="mt-0.5 break-words text-[0.9375rem] text-muted">{detail}</p>
        </div>
      </div>
      <GradingProgress status={status} createdAt={createdAt} class="mt-3" />
    </section>
  );
}
