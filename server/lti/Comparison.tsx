import { HttpError } from "fresh";
import type { ComponentChildren } from "preact";
import { Button } from "@/components/Button.tsx";
import { Timestamp } from "@/components/Timestamp.tsx";
import type { Database } from "@/server/db/schema.ts";
import type { CohortCourse, Course } from "./courses.ts";
import {
  compareNow,
  type Difference,
  type GradebookAction,
  keepColumn,
  listDifferences,
  listDoubledColumns,
  sendAllScoresAgain,
  settleDifferences,
} from "./differences.ts";
import { type LineItem, listLineItems } from "./line_items.ts";
import type { FieldReader } from "@/server/forms/posted_form.ts";
import { saveForm } from "@/server/forms/save_form.ts";
import { SeenField } from "@/server/forms/SeenField.tsx";

/** The state of the comparison with a course's gradebook. */
export interface CourseComparison {
  readonly columns: readonly LineItem[];
  readonly doubledColumns: readonly LineItem[];
  readonly differences: readonly Difference[];
}

/** Maximum number of differences in one list. The next ones appear as these are settled. */
const DIFFERENCES_SHOWN_MAX = 50;
const OUTDATED_MESSAGE =
  "The gradebook or a grade has changed since you opened the page. Nothing was saved. Go back " +
  "and reload it.";
const BOX_CLASS = "mt-4 break-words rounded-xl border px-5 py-4 text-[0.9375rem]";

export async function readComparison(db: Database, course: Course): Promise<CourseComparison> {
  return {
    columns: await listLineItems(db, course.id),
    doubledColumns: await listDoubledColumns(db, course),
    differences: await listDifferences(db, course),
  };
}

/**
 * Carries out a form of `ComparisonSection`.
 *
 * @throws HttpError 409 if the page showed something that is no longer true.
 */
export async function submitComparisonForm(
  db: Database,
  action: GradebookAction,
  readField: FieldReader,
): Promise<void> {
  const deed = readField("deed");
  if (deed === "compare") return await compareNow(db, action);
  if (deed === "send all") return await sendAllScoresAgain(db, action);
  if (deed === "keep column") {
    const column = (await listDoubledColumns(db, action.course))
      .find(({ id }) => id === readField("column"));
    if (column === undefined) throw new HttpError(409, OUTDATED_MESSAGE);
    return await keepColumn(db, action, column);
  }
  if (!["keep", "keep all", "replace"].includes(deed)) {
    throw new HttpError(400, "The form is incomplete: reload the page and try again.");
  }
  let differences: readonly Difference[];
  await saveForm(db, {
    readField,
    pageUrl: `/teach/cohorts/${action.course.cohort_id}/exports`,
    async list(transaction) {
      differences = (await listDifferences(transaction, action.course)).filter((each) =>
        deed === "keep all" ? !each.isKept : identify(each) === readField("difference")
      );
      if (differences.length !== (deed === "keep all" ? Number(readField("count")) : 1)) {
        throw new HttpError(409, OUTDATED_MESSAGE);
      }
      if (deed !== "replace") return [];
      const stored = describeDecision(differences[0]);
      return [{
        name: "decision",
        label: "The grade in the gradebook",
        stored,
        typed: "Replace it",
      }];
    },
    save: (transaction) =>
      settleDifferences(transaction, action, { differences, keeps: deed !== "replace" }),
  });
}

function describeDecision({ isKept }: Difference): string {
  return isKept ? "Keep it" : "Not decided";
}

/** Includes both values, so that an old page settles nothing that its reader has not seen. */
function identify({ lineItemId, learnerId, score, foundScore }: Difference): string {
  return `${lineItemId} ${learnerId} ${score} ${foundScore}`;
}

interface ComparisonProps {
  readonly course: CohortCourse;
  readonly comparison: CourseComparison;
  /** Titles of the exercises by slug. */
  readonly titles: ReadonlyMap<string, string>;
  /** Names of the members by id. */
  readonly names: ReadonlyMap<string | undefined, string>;
}

/** Shows when a course's gradebook was compared, and what waits for a decision. */
export function ComparisonSection(props: ComparisonProps) {
  const { course, comparison: { columns, doubledColumns, differences }, titles } = props;
  const kept = differences.filter(({ isKept }) => isKept);
  return (
    <div class="mt-4">
      <CourseForm course={course} class="flex flex-wrap items-center gap-3 text-[0.9375rem]">
        <Button kind="secondary" name="deed" value="compare">Compare now</Button>
        <span class="min-w-0 flex-1 basis-64 break-words text-muted">
          <Progress course={course} columns={columns} />
        </span>
      </CourseForm>
      <UnreadableColumns {...props} />
      <OpenDifferences {...props} />
      {doubledColumns.map(({ id, slug }) => (
        <div key={id} class={`${BOX_CLASS} border-warn`}>
          <h3 class="text-lg font-semibold">{titles.get(slug) ?? slug} has an extra column</h3>
          <p class="mt-2">
            Truthlab added a column to {course.title}{" "}
            before the exercise had a link. It may hold grades or feedback that somebody entered
            there, so Truthlab has not deleted it. Both columns get scores and can count in the
            course total. Copy what you need, then delete the column without a link.
          </p>
          <CourseForm course={course} class="mt-4">
            <input type="hidden" name="column" value={id} />
            <Button kind="secondary" name="deed" value="keep column">Keep both columns</Button>
          </CourseForm>
        </div>
      ))}
      {kept.length > 0 && (
        <details class="mt-4 text-[0.9375rem]">
          <summary class="font-medium text-accent">
            Differences that you have kept ({kept.length})
          </summary>
          <DifferenceList {...props} differences={kept} />
        </details>
      )}
    </div>
  );
}

function Progress({ course, columns }: { course: Course; columns: readonly LineItem[] }) {
  const times = columns.filter(({ results_error }) => results_error === null)
    .map(({ compared_at }) => compared_at);
  if (columns.length === 0) return <>Truthlab knows of no column in {course.title} yet.</>;
  if (course.outage_error !== null) {
    return <>The platform does not answer. Truthlab compares {course.title} when it is back.</>;
  }
  if (columns.some(({ compare_at_ms }) => compare_at_ms === 0) || times.includes(null)) {
    return <>A comparison with {course.title} is under way. Reload this page to see the result.</>;
  }
  if (times.length === 0) return <>The last comparison with {course.title} failed.</>;
  return (
    <>
      Last compared with {course.title}: <Timestamp iso={times.toSorted()[0]!} />
    </>
  );
}

function UnreadableColumns({ course, comparison: { columns }, titles }: ComparisonProps) {
  const unreadable = columns.filter(({ results_error }) => results_error !== null);
  if (unreadable.length === 0) return null;
  const exercises = new Set(unreadable.map(({ slug }) => titles.get(slug) ?? slug));
  return (
    <div class={`${BOX_CLASS} border-line`}>
      <h3 class="text-lg font-semibold">Truthlab cannot read the grades in {course.title}</h3>
      <p class="mt-2">
        {unreadable.length < columns.length && `This affects ${[...exercises].join(", ")}. `}
        It keeps sending new scores, but does not notice grades that were lost or changed there. Ask
        the platform&#8217;s administrator to let Truthlab read results.
      </p>
      <p class="mt-2">
        If grades are missing, for example after a student was enrolled again, send them all again.
        This can overwrite grades and feedback that somebody entered in the gradebook.
      </p>
      <p class="mt-2 text-sm text-muted">{unreadable[0].results_error}</p>
      <CourseForm course={course} class="mt-4">
        <Button kind="secondary" name="deed" value="send all">Send all scores again</Button>
      </CourseForm>
    </div>
  );
}

function OpenDifferences(props: ComparisonProps) {
  const { course, comparison } = props;
  const differences = comparison.differences.filter(({ isKept }) => !isKept);
  const count = differences.length;
  if (count === 0) return null;
  return (
    <div class={`${BOX_CLASS} border-warn`}>
      <h3 class="text-lg font-semibold">
        {count === 1 ? "1 grade is" : `${count} grades are`} different in {course.title}
      </h3>
      <p class="mt-2">
        Truthlab leaves these as they are until you replace them or the student&#8217;s score
        changes. To make a grade count here too, open the student and set it by hand. All values are
        out of 100.
        {course.product === "moodle" &&
          " To replace a grade in an activity’s column, also remove its override in Moodle."}
      </p>
      <DifferenceList {...props} differences={differences} />
      {count > 1 && (
        <CourseForm course={course} class="mt-4">
          <input type="hidden" name="count" value={count} />
          <Button kind="secondary" name="deed" value="keep all">Keep all</Button>
        </CourseForm>
      )}
    </div>
  );
}

function DifferenceList(
  { course, titles, names, differences }: ComparisonProps & { differences: readonly Difference[] },
) {
  return (
    <ul class="mt-3 border-t border-line">
      {differences.slice(0, DIFFERENCES_SHOWN_MAX).map((difference) => {
        const { learnerId, slug, score, foundScore, isKept } = difference;
        const [name, title] = [names.get(learnerId), titles.get(slug) ?? slug];
        const path = `/teach/cohorts/${course.cohort_id}/learners/${learnerId}`;
        const cell = `the grade of ${name} in ${title}`;
        return (
          <li key={identify(difference)} class="border-b border-line py-2.5">
            <CourseForm course={course} class="flex flex-wrap items-center gap-x-3 gap-y-2">
              <span class="min-w-0 flex-1 basis-64">
                <a href={path} class="text-accent underline underline-offset-4">
                  <bdi>{name}</bdi>
                </a>, {title}
                <span class="block tabular-nums text-muted">
                  {`Gradebook: ${foundScore ?? "empty"}. Truthlab: ${score ?? "no score"}.`}
                </span>
              </span>
              <input type="hidden" name="difference" value={identify(difference)} />
              <SeenField values={{ decision: describeDecision(difference) }} />
              {!isKept && (
                <Button kind="secondary" name="deed" value="keep" aria-label={`Keep ${cell}`}>
                  Keep
                </Button>
              )}
              <Button kind="secondary" name="deed" value="replace" aria-label={`Replace ${cell}`}>
                Replace
              </Button>
            </CourseForm>
          </li>
        );
      })}
      {differences.length > DIFFERENCES_SHOWN_MAX && (
        <li class="py-2.5 text-muted">and {differences.length - DIFFERENCES_SHOWN_MAX} more</li>
      )}
    </ul>
  );
}

function CourseForm(
  { course, ...rest }: { course: Course; class: string; children: ComponentChildren },
) {
  return (
    <form method="post" class={rest.class}>
      <input type="hidden" name="course" value={course.id} />
      {rest.children}
    </form>
  );
}
