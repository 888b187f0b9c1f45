import { useContext } from "preact/hooks";
import { FormError } from "@/components/Alert.tsx";
import { createListUrl } from "@/server/http/list_url.ts";
import { Button } from "@/components/Button.tsx";
import { SelectField, TextField } from "@/components/Field.tsx";
import { VerdictIcon, VerdictLabel } from "@/components/VerdictLabel.tsx";
import type { StandingTable } from "@/server/db/schema.ts";
import { CohortVisit } from "../CohortHeader.tsx";
import type { NewManualGrade, StoredManualGrade } from "./manual_grades.ts";
import type { Schedule } from "../due_times/schedule.ts";
import { formatCount } from "@/lib/format_count.ts";
import { formatInTimeZone, formatLocalTime } from "../due_times/zoned_time.ts";
import type { CohortExerciseEntry } from "../load_cohort.ts";
import { parseScore } from "./parse_score.ts";
import { toSeenGrade } from "./save_grade_form.ts";
import { WORKING_TITLE } from "./WorkingList.tsx";
import type { FormValues } from "@/server/forms/posted_form.ts";
import { SeenField } from "@/server/forms/SeenField.tsx";

/** Links to the cohort's exercises, with the learner's progress in each. */
export function ExerciseTabs(
  { exercises, standings, workingSlugs, isExcused, chosenSlug, pageUrl }: {
    exercises: readonly CohortExerciseEntry[];
    standings: readonly StandingTable[];
    /** The exercises for which the learner has only a draft. */
    workingSlugs: readonly string[];
    isExcused: (slug: string) => boolean;
    chosenSlug: string | undefined;
    pageUrl: string;
  },
) {
  const { section } = useContext(CohortVisit);
  const standingOf = (slug: string) => standings.find((each) => each.slug === slug);
  const folded = exercises.filter(({ slug, opens_at }) =>
    opens_at !== null && Date.parse(opens_at) > Date.now() && !standingOf(slug)
  );
  const renderTab = ({ slug, title }: CohortExerciseEntry) => {
    const standing = isExcused(slug) ? undefined : standingOf(slug);
    return (
      <li key={slug} class="border-b border-line">
        <a
          href={createListUrl(pageUrl, { exercise: slug, section })}
          aria-current={slug === chosenSlug ? "page" : undefined}
          class="flex items-center gap-3 px-2 py-2.5 hover:bg-sunken [&[aria-current]]:bg-sunken [&[aria-current]]:font-semibold"
        >
          <VerdictIcon verdict={standing?.state ?? "not run"} />
          <span class="min-w-0 flex-1">{title}</span>
          <span class="text-sm tabular-nums text-muted">
            {isExcused(slug) && "Excused"}
            {workingSlugs.includes(slug) && "Working"}
            {standing && `${standing.score} ×${standing.attempts}`}
            {standing?.override_id && <span class="ml-1 text-accent">by hand</span>}
          </span>
        </a>
      </li>
    );
  };
  return (
    // On narrow screens, the list is below the chosen exercise.
    <nav aria-label="Exercises" class="order-last border-t-2 border-ink lg:order-none">
      <ul>{exercises.filter((each) => !folded.includes(each)).map(renderTab)}</ul>
      {folded.length > 0 && (
        <details open={folded.some(({ slug }) => slug === chosenSlug)}>
          <summary class="px-2 py-2.5 font-medium text-accent hover:underline">
            {`${formatCount(folded.length, "exercise")} not open yet`}
          </summary>
          <ul>{folded.map(renderTab)}</ul>
        </details>
      )}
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

/** A learner's own due time for an exercise, and their last day for late work. */
export function LearnerDueTime({ schedule, learnerId, slug }: {
  schedule: Schedule;
  learnerId: string;
  slug: string;
}) {
  const dueAt = schedule.dueTimeOf(learnerId, slug);
  if (dueAt === null || schedule.isExcused(learnerId, slug)) return null;
  const sharedDueAt = schedule.sectionDueTime(schedule.sectionOf(learnerId), slug)!;
  const closesAt = schedule.closingTimeOf(learnerId, slug) ?? dueAt;
  const format = (time: string): string => formatLocalTime(time, schedule.timeZone);
  return (
    <p class="mb-4 text-[0.9375rem]">
      {`Due ${formatInTimeZone(dueAt, schedule.timeZone)}`}
      {dueAt !== sharedDueAt && `, extended from ${format(sharedDueAt)}`}
      {closesAt !== dueAt && `. Late work until ${format(closesAt)}`}.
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
  /** Time at which the learner last changed their program, if they have only a draft. */
  readonly draftChangedAt: string | undefined;
  readonly isExcused: boolean;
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
      <Standing {...props} />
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

function Standing(
  { standing, hasAttempts, draftChangedAt, isExcused, timeZone }: ManualGradesProps,
) {
  if (isExcused) {
    return (
      <p>
        <span class="mr-3 font-medium">Excused</span>{" "}
        <span class="text-muted">
          This exercise counts in no total.
          {standing && ` Without the excuse, the score is ${standing.score} of 100.`}
        </span>
      </p>
    );
  }
  if (standing === undefined) {
    const state = draftChangedAt === undefined ? "Not begun" : WORKING_TITLE;
    return (
      <p>
        <span class="mr-3 font-medium">{hasAttempts ? "No submission counts" : state}</span>{" "}
        <span class="text-muted">
          {draftChangedAt && `Draft last changed ${formatInTimeZone(draftChangedAt, timeZone)}`}
        </span>
      </p>
    );
  }
  const { state, score, attempts, is_late, failing_check, failing_run, override_id } = standing;
  return (
    <p class="flex flex-wrap items-baseline gap-x-4 gap-y-1">
      {state === "passed"
        ? <VerdictLabel verdict={state} />
        : <span class="font-medium">Not passed yet</span>}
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
      {draft && <FormError id={errorId} class="mt-3">{draft.error}</FormError>}
    </details>
  );
}
