import { PageHead } from "@/components/Page.tsx";
import type { CheckResult } from "@/engine/types.ts";
import TraceViewer from "@/islands/TraceViewer.tsx";
import type { Submission } from "../grading_service.ts";
import { isMadeUp } from "@/server/people/made_up_learners.ts";

export interface ProjectorPageProps {
  readonly submission: Pick<Submission, "id" | "learnerId" | "language" | "verdict">;
  readonly exerciseTitle: string;
  readonly heading: string;
  /** True if the heading names a mistake. */
  readonly isNamed?: boolean;
  /** Default: the page has only the verdict's reason. */
  readonly check?: CheckResult;
}

/** Shows a failure in class, without the learner's name. */
export function ProjectorPage(
  { submission, exerciseTitle, heading, isNamed, check }: ProjectorPageProps,
) {
  return (
    <div class="trace-page projector">
      <PageHead title={`${heading} · ${exerciseTitle}`} />
      <div class="trace-page-head">
        <p>{exerciseTitle}{isMadeUp(submission.learnerId) && " · Sample class (made up)"}</p>
        <h1 class="font-semibold tracking-tight sm:!text-2xl">{heading}</h1>
        {check !== undefined && !heading.includes(check.promise) && (
          <p class="text-base">Broken promise: {check.promise}</p>
        )}
        {isNamed && <p>If the program has several mistakes, this run may show another one.</p>}
      </div>
      {check?.counterexample
        ? (
          <TraceViewer
            promise={check.promise}
            message={check.message}
            // Comments and output may contain the author's name.
            counterexample={{ ...check.counterexample, program: "", output: undefined }}
            language={submission.language}
            submission={submission.id}
            isOthers
            isProjected
          />
        )
        : (
          <p class="max-w-[70ch] whitespace-pre-line break-words p-4 text-lg">
            {check?.message ?? submission.verdict?.reason}
            {"\n\nThere is no run to show for this failure."}
          </p>
        )}
    </div>
  );
}
