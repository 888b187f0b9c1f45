import { Button } from "@/components/Button.tsx";
import { parseScore } from "@/lib/parse_score.ts";
import { SelectField, TextField } from "@/components/Field.tsx";
import { LineDiff } from "@/components/LineDiff.tsx";
import { type Verdict, VerdictIcon, VerdictLabel } from "@/components/VerdictLabel.tsx";
import { getLanguage } from "@/languages/languages.ts";
import type { StandingTable } from "@/server/db/schema.ts";
import type { NewManualGrade, StoredManualGrade } from "./manual_grades.ts";
import type { TimelineEntry } from "./timeline.ts";
import { isLate } from "../due_times/due_time.ts";
import { formatInTimeZone } from "../due_times/zoned_time.ts";
import type { CohortExerciseEntry } from "../load_cohort.ts";
import type { UncountedSubmission } from "./uncounted_submissions.ts";
import { toSeenGrade } from "./save_grade_form.ts";
import type { FormValues } from "@/server/forms/posted_form.ts";
import { SeenField } from "@/server/forms/SeenField.tsx";

/** Links to the cohort's exercises, with the learner's progress in each. */
export function ExerciseTabs({ exercises, standings, chosenSlug, pageUrl }: {
  exercises: readonly CohortExerciseEntry[];
  standings: readonly StandingTable[];
  chosenSlug: string | undefined;
  pageUrl: string;
}) {
  return (
    // On narrow screens, the list is below the chosen exercise.
    <nav aria-label="Exercises" class="order-last lg:order-none">
      <ul class="border-t-2 border-ink">
        {exercises.map(({ slug, title }) => {
          const standing = standings.find((each) => each.slug === slug);
          return (
            <li key={slug} class="border-b border-line">
              <a
                href={`${pageUrl}?exercise=${slug}`}
                aria-current={slug === chosenSlug ? "page" : undefined}
                class="flex items-center gap-3 px-2 py-2.5 hover:bg-sunken [&[aria-current]]:bg-sunken [&[aria-current]]:font-semibold"
              >
                <VerdictIcon verdict={standing?.state ?? "not run"} />
                <span class="min-w-0 flex-1">{title}</span>
                <span class="text-sm tabular-nums text-muted">
                  {standing && `${standing.score} ×${standing.attempts}`}
                  {standing?.override_id && <span class="ml-1 text-accent">by hand</span>}
                </span>
              </a>
            </li>
          );
        })}
      </ul>
    </nav>
  );
}

/** Submitted values of the form for a manual grade, and the reason why it was rejected. */
export interface GradeDraft {
  readonly values: Readonly<Record<"state" | "score" | "reason", string>>;
  readonly error: string;
  /** The grade that the page showed when the form was filled in. */
  readonly seen?: FormValues;
}

/** A learner's due time for an exercise, with a link to give more time. */
export function LearnerDueTime({ exercise, dueAt, timeZone, extensionUrl }: {
  exercise: CohortExerciseEntry;
  dueAt: string | null;
  timeZone: string;
  /** URL of the form for extensions. Undefined if the user may not give any. */
  extensionUrl: string | undefined;
}) {
  if (dueAt === null) return null;
  return (
    <p class="mb-4 text-[0.9375rem]">
      {`Due ${formatInTimeZone(dueAt, timeZone)}`}
      {dueAt !== exercise.due_at &&
        `, extended from ${formatInTimeZone(exercise.due_at!, timeZone)}`}
      {extensionUrl !== undefined && (
        <>
          {". "}
          <a href={extensionUrl} class="font-medium text-accent hover:underline">Give more time</a>
        </>
      )}
    </p>
  );
}

const REASON_LENGTH_MAX = 500;

export function readGradeForm(
  readField: (name: string) => string,
): Omit<NewManualGrade, "actorId"> | GradeDraft {
  const [state, score, reason] = ["state", "score", "reason"].map(readField);
  const createDraftWithError = (error: string) => ({ values: { state, score, reason }, error });
  if (state !== "passed" && state !== "failed") {
    return createDraftWithError("Choose passed or failed.");
  }
  const points = parseScore(score);
  if (points === undefined) {
    return createDraftWithError("Enter 0 to 100 points, with at most two decimals, such as 87.5.");
  }
  if (reason === "" || reason.length > REASON_LENGTH_MAX) {
    return createDraftWithError(
      `Give a reason of at most ${REASON_LENGTH_MAX} characters. The learner sees it.`,
    );
  }
  return { state, score: points, reason };
}

interface ManualGradesProps {
  readonly overrides: readonly StoredManualGrade[];
  readonly standing: StandingTable | undefined;
  readonly hasAttempts: boolean;
  readonly draft: GradeDraft | undefined;
  readonly slug: string;
  readonly timeZone: string;
  readonly mayGrade: boolean;
}

/** The current manual grade, earlier ones, and a form for a new one. */
export function ManualGrades(props: ManualGradesProps) {
  const { overrides, timeZone, slug, mayGrade } = props;
  const activeGrade = overrides.find(({ withdrawn_at }) => withdrawn_at === null);
  return (
    <section aria-label="Grade" class="rounded-xl border border-line bg-panel px-5 py-4">
      {props.standing === undefined
        ? <p class="font-medium">{props.hasAttempts ? "No submission counts" : "Not begun"}</p>
        : <Standing standing={props.standing} />}
      {overrides.length > 0 && (
        <ul class="mt-3 space-y-2 border-t border-line pt-3 text-[0.9375rem]">
          {overrides.map((grade) => (
            <li key={grade.id} class={grade.withdrawn_at === null ? "" : "text-muted"}>
              <span class="font-medium">
                {`Set to ${grade.state}, ${grade.score} of 100, by ${grade.author ?? "staff"}`}
              </span>
              {`, ${formatInTimeZone(grade.created_at, timeZone)}`}
              {grade.withdrawn_at !== null &&
                `; withdrawn ${formatInTimeZone(grade.withdrawn_at, timeZone)}`}
              <span class="block whitespace-pre-line break-words">{grade.reason}</span>
            </li>
          ))}
        </ul>
      )}
      {mayGrade && activeGrade !== undefined && (
        <form method="post" class="mt-3">
          <input type="hidden" name="exercise" value={slug} />
          <SeenField values={toSeenGrade(overrides)} />
          <Button kind="secondary" name="deed" value="withdraw">Use the grader's score</Button>
        </form>
      )}
      {mayGrade && <GradeForm {...props} />}
    </section>
  );
}

function Standing({ standing }: { standing: StandingTable }) {
  const { state, score, attempts, is_late, failing_check, failing_run, override_id } = standing;
  return (
    <p class="flex flex-wrap items-baseline gap-x-4 gap-y-1">
      <VerdictLabel verdict={state} />
      <span class="font-medium tabular-nums">{`${score} of 100`}</span>
      <span class="text-muted">{`${attempts} ${attempts === 1 ? "attempt" : "attempts"}`}</span>
      {is_late === 1 && <span class="font-medium text-warn">late</span>}
      {override_id !== null && <span class="font-medium text-accent">set by hand</span>}
      {failing_check !== null && (
        <span class="text-muted">
          {`fails first at ${failing_check}`}
          {failing_run > 1 && `, ${failing_run} times in a row`}
        </span>
      )}
    </p>
  );
}

function GradeForm({ slug, draft, overrides }: ManualGradesProps) {
  const { state = "passed", score = "", reason = "" } = draft?.values ?? {};
  const errorId = draft === undefined ? undefined : "grade-error";
  return (
    <details open={draft !== undefined} class="group mt-3 border-t border-line pt-3">
      <summary class="font-medium text-accent">Set grade manually</summary>
      <form
        method="post"
        aria-describedby={errorId}
        class="mt-4 grid gap-4 sm:grid-cols-[9rem_9rem_1fr]"
      >
        <input type="hidden" name="exercise" value={slug} />
        <SeenField values={draft?.seen ?? toSeenGrade(overrides)} />
        <SelectField label="State" name="state">
          {["passed", "failed"].map((each) => (
            <option key={each} value={each} selected={each === state}>
              {each === "passed" ? "Passed" : "Failed"}
            </option>
          ))}
        </SelectField>
        <TextField
          label="Score, 0 to 100"
          name="score"
          inputMode="decimal"
          hint="Up to two decimals."
          required
          value={score}
        />
        <TextField
          label="Reason, shown to the learner"
          name="reason"
          required
          maxLength={REASON_LENGTH_MAX}
          value={reason}
        />
        <div class="sm:col-span-3">
          <Button>Set grade</Button>
        </div>
      </form>
      {draft && <p id={errorId} role="alert" class="mt-3 font-medium text-bad">{draft.error}</p>}
    </details>
  );
}

interface TimelineProps {
  readonly attempts: readonly TimelineEntry[];
  readonly attemptsShownMax: number;
  readonly uncounted: readonly UncountedSubmission[];
  /** When the exercise is due for this learner. */
  readonly dueAt: string | null;
  readonly pageUrl: string;
  readonly timeZone: string;
}

/** All attempts, newest first, each with its changes since the previous one. */
export function AttemptTimeline(
  { attempts, attemptsShownMax, uncounted, dueAt, pageUrl, timeZone }: TimelineProps,
) {
  const shownAttempts = attempts.slice(0, attemptsShownMax);
  return (
    <section class="mt-10">
      <h3 class="text-xl font-semibold tracking-tight">Attempts</h3>
      {shownAttempts.length === 0 && <p class="mt-4 text-muted">No submissions.</p>}
      <ol class="mt-5 space-y-5 border-l-2 border-line pl-6">
        {shownAttempts.map((attempt, index) => (
          <Attempt
            key={attempt.id}
            attempt={attempt}
            timeZone={timeZone}
            previous={attempts[index + 1]}
            whyUncounted={uncounted.find(({ id }) => id === attempt.id)?.reason}
            isLate={dueAt !== null && isLate(attempt.created_at, dueAt)}
          />
        ))}
      </ol>
      {attempts.length > attemptsShownMax && (
        <p class="mt-6 font-medium text-accent">
          <a href={`${pageUrl}&before=${shownAttempts.at(-1)!.id}`} class="hover:underline">
            Older
          </a>
        </p>
      )}
    </section>
  );
}

function Attempt({ attempt, previous, isLate, whyUncounted, timeZone }: {
  whyUncounted: string | undefined;
  attempt: TimelineEntry;
  previous: TimelineEntry | undefined;
  isLate: boolean;
  timeZone: string;
}) {
  const { id, state, verdict, score, created_at, failed, comments } = attempt;
  const displayedVerdict = state === "done" && verdict !== null
    ? verdict as Verdict
    : state as Verdict;
  return (
    <li>
      <p class="flex flex-wrap items-baseline gap-x-4 gap-y-1">
        <a href={`/teach/submissions/${id}`} class="hover:underline">
          <VerdictLabel verdict={displayedVerdict} />
        </a>
        {score !== null && <span class="tabular-nums">{`${score} of 100`}</span>}
        <span class="text-[0.9375rem] text-muted">{formatInTimeZone(created_at, timeZone)}</span>
        {isLate && <span class="font-medium text-warn">late</span>}
        {comments > 0 && (
          <span class="text-[0.9375rem]">
            {`${comments} ${comments === 1 ? "comment" : "comments"}`}
          </span>
        )}
      </p>
      {whyUncounted !== undefined && (
        <p class="mt-1 text-[0.9375rem] font-medium text-warn">
          {`Does not count, because it ${whyUncounted}.`}
        </p>
      )}
      {failed.length > 0 && (
        <ul class="mt-1 flex flex-wrap gap-x-4 gap-y-1 font-mono text-[0.8125rem]">
          {failed.map((check_name) => (
            <li key={check_name}>
              <a
                href={`/teach/submissions/${id}?check=${check_name}#check-${check_name}`}
                class="text-accent underline decoration-1 underline-offset-4 hover:decoration-2"
              >
                {check_name}
              </a>
            </li>
          ))}
        </ul>
      )}
      {previous !== undefined && <ChangesSincePrevious before={previous} after={attempt} />}
    </li>
  );
}

function ChangesSincePrevious(
  { before, after }: { before: TimelineEntry; after: TimelineEntry },
) {
  if (before.language !== after.language) {
    const [from, to] = [before, after].map(({ language }) => getLanguage(language).title);
    return <p class="mt-2 text-sm text-muted">{`Switched from ${from} to ${to}.`}</p>;
  }
  if (before.source === after.source) {
    return <p class="mt-2 text-sm text-muted">Same program as before.</p>;
  }
  return (
    <details class="mt-2">
      <summary class="text-sm font-medium text-accent hover:underline">What changed</summary>
      <div class="mt-2">
        <LineDiff
          before={before.source}
          after={after.source}
          label={`What changed with attempt ${after.id}`}
        />
      </div>
    </details>
  );
}
