import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { VerdictIcon } from "@/components/VerdictLabel.tsx";
import { useModule } from "../lazy/use_module.ts";
import { createStatusHeadline, type ResultHeadline } from "./create_status_headline.ts";
import type { RunStatus } from "./use_run_result.ts";
import type { Workspace } from "./use_workspace.ts";

/** Result of the last Run or Submit: a summary, and each check with its run. */
export function Results({ workspace }: { workspace: Workspace }) {
  const { status, language, staging, showLatestAttempt } = workspace;
  // Showing a result starts workers, so a restored one waits until the workspace is in use.
  const isAwake = !workspace.memory.isRestored || workspace.loadRunner !== undefined;
  const needsDetails = status.kind === "none" ? workspace.hasPassed : isAwake;
  const details = useModule(needsDetails, () => import("./ResultDetails.tsx"));
  const verdicts = useModule(status.kind !== "none", () => import("./create_result_headline.ts"));
  const headline = verdicts?.createResultHeadline(status, staging.headline) ??
    createStatusHeadline(status);
  return (
    <div class="results" data-status={status.kind}>
      <Summary status={status} headline={headline} failure={details?.describeFirstFailure(status)}>
        {status.kind === "none" && (
          <RunAndSubmitHelp
            key={language}
            onVisible={showLatestAttempt}
          />
        )}
      </Summary>
      {status.kind === "none" && workspace.hasPassed && details && (
        <details.PassNote exercise={workspace.exercise} isNew={false} />
      )}
      {status.kind !== "none" && isAwake && details && (
        <details.ResultDetails
          key={language}
          workspace={workspace}
          hasPassed={headline.verdict === "passed"}
        />
      )}
    </div>
  );
}

/** Explains Run and Submit. Calls `onVisible` once the learner sees this. */
function RunAndSubmitHelp({ onVisible }: { onVisible?: () => void }) {
  const text = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (onVisible === undefined) return;
    const observer = new IntersectionObserver(([{ isIntersecting }]) => {
      if (!isIntersecting) return;
      observer.disconnect();
      onVisible();
    });
    observer.observe(text.current!);
    return () => observer.disconnect();
  }, []);
  return (
    <p ref={text} class="text-muted">
      Run tries your program in this browser. Submit also runs the hidden checks.
    </p>
  );
}

/** The result in a line, with links. Screen readers announce it. */
function Summary({ status, headline: { title, detail, verdict }, failure, children }: {
  status: RunStatus;
  headline: ResultHeadline;
  /** Only for the announcement, since the open check shows it. */
  failure: string | undefined;
  children: ComponentChildren;
}) {
  const reason = getReason(status);
  return (
    <div class="flex flex-wrap items-start gap-x-5 gap-y-1 px-4 py-1.5 text-[0.9375rem] leading-5">
      {/* With these keys and without `aria-atomic`, each text is announced once, and whole. */}
      <div
        role="status"
        aria-atomic={false}
        class="flex min-w-0 flex-1 basis-60 items-start gap-2.5"
      >
        {verdict !== undefined && (
          <span aria-hidden="true" class="contents">
            <VerdictIcon verdict={verdict} class="h-5 w-5" />
          </span>
        )}
        <div class="flex min-w-0 flex-wrap items-baseline gap-x-3">
          {title !== "" && <p key={title} class="font-semibold">{title}</p>}
          {detail !== "" && (
            <p key={detail} class="min-w-0 break-words text-sm text-muted">{detail}</p>
          )}
          {failure && <p key={failure} class="sr-only">{failure}</p>}
          {reason !== "" && (
            <p
              key={reason}
              translate
              class="mt-2 w-full whitespace-pre-wrap break-words font-mono text-sm leading-relaxed"
            >
              {reason}
            </p>
          )}
        </div>
      </div>
      {children}
      {"url" in status && status.url !== undefined && (
        <a
          href={status.url}
          class="text-sm text-accent underline decoration-1 underline-offset-4 hover:decoration-2"
        >
          Submission page
        </a>
      )}
    </div>
  );
}

function getReason(status: RunStatus): string {
  if (status.kind === "refused") return "";
  if (status.kind === "ran" && status.outcome.kind !== "done") return status.outcome.reason;
  return status.kind === "graded" ? status.submission.verdict?.reason ?? "" : "";
}
