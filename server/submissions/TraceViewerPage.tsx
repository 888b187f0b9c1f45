import { HttpError } from "fresh";
import type { ComponentChildren } from "preact";
import { Breadcrumbs } from "@/components/Breadcrumbs.tsx";
import type { ExerciseHelp } from "@/components/failure/FailureHelp.tsx";
import { PageHead } from "@/components/Page.tsx";
import { selectCheckHints } from "@/engine/check_hints.ts";
import type { CheckResult, Counterexample } from "@/engine/types.ts";
import { selectTaskRules } from "@/explanations/rules/task_rules.ts";
import type { GradingService, Submission } from "./grading_service.ts";
import type { PublicSubmission } from "./public_submission.ts";
import { readExerciseHelp } from "./read_exercise_help.ts";
import TraceViewer from "@/islands/TraceViewer.tsx";

/** A failed check of a submission, with its counterexample. */
export interface SubmissionFailure {
  readonly title: string;
  readonly submissionId: string;
  readonly language: Submission["language"];
  readonly help: ExerciseHelp;
  readonly check: CheckResult & { readonly counterexample: Counterexample };
}

/**
 * Finds the failed check in the URL.
 *
 * @throws HttpError 404 if there is no such failed check.
 */
export async function findFailedCheck(
  grading: GradingService,
  submission: Pick<PublicSubmission, "id" | "slug" | "language" | "verdict" | "deepCheck">,
  name: string,
): Promise<SubmissionFailure> {
  const checks = [...submission.deepCheck?.failures ?? [], ...submission.verdict?.checks ?? []];
  const check = checks.find((each) => each.name === name);
  if (check === undefined || check.counterexample === null) {
    throw new HttpError(404, "This submission has no counterexample for this check.");
  }
  const exercise = await grading.exercise(submission.slug);
  const { counterexample } = check;
  const title = exercise?.title ?? submission.slug;
  const { taskRules, checkHints } = await readExerciseHelp(exercise, submission.language);
  // The page sends this to the browser, and the rest would reveal the names of hidden checks.
  const help = {
    language: submission.language,
    taskRules: selectTaskRules(taskRules, [name]),
    checkHints: selectCheckHints(checkHints, [name]),
  };
  const { id: submissionId, language } = submission;
  return { title, help, submissionId, language, check: { ...check, counterexample } };
}

/** Page that shows a single counterexample. */
export function TraceViewerPage({ failure, trail, isForStaff }: {
  isForStaff?: boolean;
  failure: SubmissionFailure;
  trail: readonly { readonly href: string; readonly label: ComponentChildren }[];
}) {
  const { title, submissionId, language, help, check } = failure;
  return (
    <div class="trace-page">
      <PageHead title={`${check.promise} · ${title}`} />
      <div class="trace-page-head">
        <Breadcrumbs trail={trail} />
        <h1>{check.promise}</h1>
      </div>
      <TraceViewer
        promise={check.promise}
        message={check.message}
        counterexample={check.counterexample}
        language={language}
        submission={submissionId}
        help={help}
        isOthers={isForStaff}
      />
    </div>
  );
}
