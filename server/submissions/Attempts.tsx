import { Head } from "fresh/runtime";
import { getVerdictText, type Verdict } from "@/components/VerdictLabel.tsx";
import type { Attempt } from "./grading_service.ts";

/**
 * Returns the verdict to display for a submission, or its state in the queue if there is none yet.
 */
export function chooseDisplayedVerdict(submission: {
  readonly state: Attempt["state"];
  readonly verdict: { readonly verdict: Verdict } | null;
}): Verdict {
  if (submission.state !== "done" || submission.verdict === null) {
    return submission.state === "running" ? "running" : "queued";
  }
  return submission.verdict.verdict;
}

/**
 * Returns "passed" if any attempt has passed, otherwise the state of the latest one; undefined
 * without attempts.
 */
export function findBestVerdict(attempts: readonly Attempt[]): Verdict | undefined {
  const verdicts = attempts.map(chooseDisplayedVerdict);
  return verdicts.includes("passed") ? "passed" : verdicts[0];
}

/**
 * Title of a submission's page, with the verdict. Until there is a verdict, the page also reloads
 * itself if JavaScript is off.
 */
export function PendingRefresh({ verdict, title }: { verdict: Verdict; title: string }) {
  const isPending = verdict === "queued" || verdict === "running";
  return (
    <Head>
      <title>{`${getVerdictText(verdict)}: ${title} · Truthlab`}</title>
      {isPending && (
        <noscript>
          <meta http-equiv="refresh" content="2" />
        </noscript>
      )}
    </Head>
  );
}
