import type { ComponentChildren } from "preact";
import type { CheckResult, Stats } from "@/engine/types.ts";
import type { ProgramWarning } from "@/engine/world/guest.ts";
import { getLanguage, type LanguageName } from "@/languages/languages.ts";
import {
  type DeepCheckState,
  describeDeepCheck,
  describeFindingEffect,
} from "@/lib/deep_check_state.ts";
import { ButtonLink } from "./Button.tsx";
import { CheckList, type CheckListProps } from "./CheckList.tsx";
import { DataLanguage } from "./DataText.tsx";
import { describeResults } from "@/explanations/results/describe_results.ts";
import { type PastVerdict, PastVerdicts } from "./PastVerdicts.tsx";
import { ProgramWarnings } from "./ProgramWarnings.tsx";
import { type CommentFormState, SourceCode, type SourceComment } from "./SourceCode.tsx";
import { chooseVerdictColor, getVerdictText, type Verdict, VerdictIcon } from "./VerdictLabel.tsx";
import { Timestamp } from "./Timestamp.tsx";

interface ReportedSubmission {
  readonly id: string;
  readonly slug: string;
  readonly language: LanguageName;
  readonly source: string;
  readonly createdAt: string;
  readonly learnerName: string;
  readonly verdict: {
    readonly reason: string;
    readonly score: number;
    readonly scoreReason?: string;
    readonly isFromDeepCheck?: true;
    readonly checks: readonly CheckResult[];
    readonly warnings?: readonly ProgramWarning[];
    readonly hashes: { submission: string; grader: string; engine: string };
    readonly seeds: readonly number[];
    readonly stats: Stats & { milliseconds: number };
  } | null;
  readonly firstFailure?: CheckResult;
  readonly deepCheck?: DeepCheckState & { readonly failures: readonly CheckResult[] };
}

interface ReportProps {
  readonly submission: ReportedSubmission;
  readonly title: string;
  readonly shownVerdict: Verdict;
  readonly isForStaff?: boolean;
  /** False for learners without a class, who see only checks. */
  readonly showsPoints: boolean;
}

interface SubmissionReportProps extends ReportProps, Pick<CheckListProps, "help" | "firstCheck"> {
  /** Content to show until there is a verdict. */
  readonly children?: ComponentChildren;
  /** Content above the checks of a verdict. */
  readonly mistakeHint?: ComponentChildren;
  /** Comments on lines of the program. */
  readonly comments?: readonly SourceComment[];
  readonly programButtons?: ComponentChildren;
  /** Content below the program. */
  readonly commentForm?: ComponentChildren;
  readonly commentFormState?: CommentFormState;
  /** For staff: the score that the submission would get if its finding counted. */
  readonly findingScore?: number;
  /** Earlier verdicts, newest first. */
  readonly past?: readonly PastVerdict[];
}

/**
 * Shows one submission: the verdict, its checks, the source, and the command that grades it again.
 */
export function SubmissionReport(props: SubmissionReportProps) {
  const { submission, isForStaff = false, children, past = [] } = props;
  const { comments, commentForm, commentFormState, showsPoints } = props;
  const { verdict, slug, source } = submission;
  const language = getLanguage(submission.language);
  return (
    <>
      <ReportHeader {...props} />
      <PastVerdicts past={past} showsPoints={showsPoints} />
      {verdict === null
        ? (
          <div class="mt-8 space-y-6">
            <div>{children ?? PENDING_TEXT}</div>
            {submission.firstFailure && (
              <DataLanguage.Provider value={language.name}>
                <CheckList {...props} checks={[submission.firstFailure]} />
              </DataLanguage.Provider>
            )}
          </div>
        )
        : (
          <DataLanguage.Provider value={language.name}>
            <VerdictNotes verdict={verdict} />
            <DeepCheckReport {...props} />
            {props.mistakeHint}
            {verdict.checks.length > 0 && (
              <section class="mt-6">
                <h2 class="mb-2 text-lg font-semibold tracking-tight">
                  {summarizeChecks(verdict.checks)}
                  {submission.deepCheck?.state === "failed" && " in the graded runs"}
                </h2>
                <PlayableChecks {...props} checks={verdict.checks} />
              </section>
            )}
          </DataLanguage.Provider>
        )}
      <section id="source" class="mt-14">
        <h2 class="mb-4 text-2xl font-semibold tracking-tight">
          {isForStaff ? "Program" : "Your program"}
          <span class="ml-1 text-[0.9375rem] font-normal tracking-normal text-muted">
            {` in ${language.title}`}
          </span>
        </h2>
        {props.programButtons}
        <SourceCode
          source={source}
          label="The submitted program"
          comments={comments}
          commentFormState={commentFormState}
        />
        {commentForm}
      </section>
      {verdict !== null && (
        <ReproductionData verdict={verdict} slug={slug} file={`FILE${language.extension}`} />
      )}
    </>
  );
}

function PlayableChecks(
  props: SubmissionReportProps & Pick<CheckListProps, "checks" | "anchorPrefix">,
) {
  const { isForStaff, submission: { id } } = props;
  return (
    <CheckList
      {...props}
      renderReplayLink={({ name }) => (
        <ButtonLink
          href={`${isForStaff ? "/teach" : ""}/submissions/${id}/${name}`}
          kind="secondary"
        >
          Watch it step by step
        </ButtonLink>
      )}
    />
  );
}

function DeepCheckReport(props: SubmissionReportProps) {
  const { submission: { deepCheck }, isForStaff, showsPoints, findingScore } = props;
  if (deepCheck === undefined) return null;
  if (deepCheck.state !== "failed") {
    return <p id="deep-check" class="mt-6 text-[0.9375rem]">{describeDeepCheck(deepCheck)}</p>;
  }
  return (
    <section id="deep-check" class="mt-8">
      <h2 class="text-lg font-semibold tracking-tight">Finding of the deep check</h2>
      <p class="mb-3 mt-1 max-w-[70ch] text-[0.9375rem]">
        {describeDeepCheck(deepCheck)} {isForStaff
          ? `If an instructor makes it count in a regrade, this submission fails with ${findingScore} of 100 points.`
          : describeFindingEffect(showsPoints)}
      </p>
      <PlayableChecks {...props} checks={deepCheck.failures} anchorPrefix="finding" />
    </section>
  );
}

function ReportHeader({ submission, title, shownVerdict, isForStaff, showsPoints }: ReportProps) {
  const { verdict, slug, createdAt, learnerName } = submission;
  return (
    <header class="mt-4 grid grid-cols-[auto_1fr] items-center gap-x-4 gap-y-4 sm:grid-cols-[auto_1fr_auto] sm:gap-x-5">
      <span aria-hidden="true">
        <VerdictIcon verdict={shownVerdict} class="h-11 w-11 sm:h-14 sm:w-14" />
      </span>
      <div class="min-w-0">
        <h1 class="text-2xl font-semibold tracking-[-0.03em] sm:text-3xl">
          {title}:{" "}
          <span class={chooseVerdictColor(shownVerdict)}>
            {getVerdictText(shownVerdict).toLowerCase()}
          </span>
        </h1>
        <p class="mt-1.5 text-[0.9375rem] text-muted">
          {isForStaff && (
            <>
              <bdi>{learnerName}</bdi>,{" "}
            </>
          )}
          <Timestamp iso={createdAt} />
          {showsPoints && verdict !== null && `, ${verdict.score} of 100 points`}
        </p>
        {showsPoints && shownVerdict !== "passed" && verdict?.scoreReason !== undefined && (
          <p class="mt-1 max-w-[65ch] text-[0.9375rem] text-muted">{verdict.scoreReason}</p>
        )}
      </div>
      {!isForStaff && (
        <div class="col-span-2 grid sm:col-span-1">
          <ButtonLink
            href={`/exercises/${slug}`}
            kind={shownVerdict === "passed" ? "secondary" : "primary"}
          >
            {shownVerdict === "passed" ? "Back to the exercise" : "Continue working"}
          </ButtonLink>
        </div>
      )}
    </header>
  );
}

function VerdictNotes({ verdict }: { verdict: NonNullable<ReportedSubmission["verdict"]> }) {
  return (
    <>
      {verdict.isFromDeepCheck && (
        <p class="mt-6 text-[0.9375rem]">
          This verdict comes from the deep check, which tries more runs.
        </p>
      )}
      {verdict.reason !== "" && (
        <p
          translate
          class="mt-8 whitespace-pre-wrap break-words rounded-xl border border-warn/50 bg-warn/10 px-5 py-4 font-mono text-[0.9375rem] leading-relaxed"
        >
          {verdict.reason}
        </p>
      )}
      <ProgramWarnings warnings={verdict.warnings} class="mt-8" />
    </>
  );
}

const PENDING_TEXT = "It is waiting to be graded.";

function summarizeChecks(checks: readonly CheckResult[]): string {
  const text = describeResults("checks", checks);
  return text[0].toUpperCase() + text.slice(1);
}

/** Hashes and seeds that anyone can use to repeat the grading. */
function ReproductionData(
  { verdict, slug, file }: {
    verdict: NonNullable<ReportedSubmission["verdict"]>;
    slug: string;
    file: string;
  },
) {
  const { hashes, seeds, stats } = verdict;
  const rows: [string, string][] = [
    ["Submission", hashes.submission],
    ["Grader", hashes.grader],
    ["Engine", hashes.engine],
    ["Seeds", seeds.join(", ")],
  ];
  return (
    <section class="mt-14">
      <h2 class="text-2xl font-semibold tracking-tight">Reproduce the verdict</h2>
      <p class="mt-3 max-w-[60ch] font-serif text-[1.0625rem] leading-relaxed text-muted">
        With the version of the repository that graded it,{" "}
        <code class="text-[0.85em] text-ink">
          {`deno task grade ${slug} ${file}${verdict.isFromDeepCheck ? " --deep" : ""}`}
        </code>{" "}
        gives the same verdict. This one took {stats.schedules.toLocaleString("en")} runs with{" "}
        {stats.events.toLocaleString("en")} events, in{" "}
        {`${(stats.milliseconds / 1000).toFixed(1)}\u00a0s`}. Why you can trust it:{" "}
        <a
          href="/about/grader"
          class="text-accent underline decoration-1 underline-offset-4 hover:decoration-2"
        >
          how the grader is tested
        </a>.
      </p>
      <dl class="mt-5 border-t border-line text-sm">
        {rows.map(([name, value]) => (
          <div key={name} class="grid gap-x-4 border-b border-line py-2.5 sm:grid-cols-[8rem_1fr]">
            <dt class="text-muted">{name}</dt>
            <dd class="break-all font-mono text-[0.8125rem]">{value}</dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
