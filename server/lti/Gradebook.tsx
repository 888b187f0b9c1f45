import { Button, ButtonLink } from "@/components/Button.tsx";
import { Timestamp } from "@/components/Timestamp.tsx";
import { formatCount } from "@/lib/format_count.ts";
import { matrixUrl } from "@/lib/matrix_view.ts";
import type { Database } from "@/server/db/schema.ts";
import { abridgeNames } from "@/server/people/abridge_names.ts";
import { rosterName } from "@/server/people/roster_names.ts";
import { SCORE_MAX } from "../classes/grades/score_max.ts";
import { formatValue, groupCells, nameColumn } from "./cell_groups.ts";
import { CellGroupForm, type CourseProps, Deeds, GradebookBox } from "./CellGroupForm.tsx";
import type { Cell } from "./cells.ts";
import type { CohortCourse } from "./courses.ts";
import { type GradebookReport, readReport } from "./gradebook_report.ts";
import { isUnreadable } from "./line_items.ts";
import { PROBLEM_TEXTS } from "./refusals.ts";

type ReportProps = CourseProps & { readonly report: GradebookReport };

/** Maximum number of students to name for one exercise. */
const STUDENTS_SHOWN_MAX = 50;

/** How a teacher excuses a student, by product. */
const EXCUSE_ADVICE = new Map<string | null, string>([
  ["canvas", "In Canvas, type EX into each cell."],
  ["moodle", "In Moodle, edit each grade and tick “Excluded”."],
]);

export async function readGradebook(db: Database, course: CohortCourse) {
  const report = await readReport(db, course);
  const people = await db.selectFrom("course_people").where("course_id", "=", course.id)
    .innerJoin("learners", "learners.id", "course_people.learner_id")
    .select(["learners.id", rosterName([course.cohort_id]).as("name")]).execute();
  const names = new Map(people.map(({ id, name }) => [id, name]));
  return { course, report, groups: await groupCells(db, course, report), names };
}

/** Shows whether scores arrive in a course's gradebook, and what waits for staff. */
export function GradebookSection({ gradebook: { course, report, groups, names }, titleOf }: {
  gradebook: Awaited<ReturnType<typeof readGradebook>>;
  titleOf: CourseProps["titleOf"];
}) {
  const props = { course, report, titleOf, nameOf: (id: string) => names.get(id) ?? "" };
  const changesUrl = `/teach/cohorts/${course.cohort_id}/exports/changes?course=${course.id}`;
  const isLive = course.archivedAt === null;
  return (
    <section class="mt-10 max-w-3xl break-words text-[0.9375rem]">
      <h2 class="text-2xl font-semibold tracking-tight">Gradebook of {course.title}</h2>
      <p class="mt-2 text-muted">
        {`Truthlab sends new scores to ${course.platform} for students who came from there. `}
        If it finds a value that it did not send, it asks first. All values are out of 100.
      </p>
      <form method="post" class="mt-4 flex flex-wrap items-center gap-3">
        <input type="hidden" name="course" value={course.id} />
        {isLive && <Button kind="secondary" name="deed" value="compare">Compare now</Button>}
        <ButtonLink kind="secondary" href={changesUrl}>List of changes</ButtonLink>
        <span class="min-w-0 flex-1 basis-64 text-muted">{describeProgress(props)}</span>
      </form>
      {isLive && <ColumnNotes {...props} />}
      {isLive && <ReadingProblem {...props} />}
      <UnlinkedScores {...props} />
      {groups.map((group) => <CellGroupForm key={group.explanation} {...props} group={group} />)}
      {isLive && <ExcusedStudents {...props} />}
    </section>
  );
}

function describeProgress({ course, report: { columns, cells } }: ReportProps) {
  const count =
    cells.filter(({ plan, column, sent }) =>
      plan === "send" && column !== undefined && sent.refusal === null
    ).length;
  if (course.archivedAt !== null) return "Nothing is sent or compared while the class is archived.";
  if (course.outage_error !== null) return `${PROBLEM_TEXTS.outage.what}.`;
  if (count > 0) return `Sending ${formatCount(count, "score")}. Reload to see the result.`;
  if (columns.length === 0) return "Truthlab has not found a column yet.";
  if (columns.some((each) => each.compare_at_ms === 0)) {
    return "Comparing. Reload to see the result.";
  }
  const [oldest] = columns.flatMap(({ compared_at }) => compared_at ?? []).sort();
  return oldest && (
    <>
      Last compared: <Timestamp iso={oldest} />
    </>
  );
}

function ColumnNotes({ course, report, titleOf, nameOf }: ReportProps) {
  const converted = Map.groupBy(
    report.converted,
    ({ column, slug }) => nameColumn(column!, titleOf(slug)),
  );
  const describe = ({ learnerId, column, sent }: Cell) => {
    const maximum = column!.maximum ?? SCORE_MAX;
    const points = formatValue(sent.found_score! * maximum / SCORE_MAX);
    return `${nameOf(learnerId)}: ${formatValue(sent.score)} became ${points} of ${maximum}`;
  };
  return (
    <>
      {report.doubled.map(({ 0: { id, slug }, length }) => (
        <GradebookBox key={id} course={course} title={`“${titleOf(slug)}” has ${length} columns`}>
          <input type="hidden" name="column" value={id} />
          <p>
            Each gets every student’s new scores, even if its link is for one group, so the exercise
            can count more than once in the course total. In the gradebook, let only one of them
            count, or copy the grades that teachers entered into one and delete the others.
            {report.columns.some((each) => each.slug === slug && each.has_link === 0) && (
              <>
                {" Delete the one without a link, which Truthlab added."}
                {course.makes_columns === 1 &&
                  " If you add links as the term goes on, turn off “Add a column” in the settings."}
              </>
            )}
          </p>
          <Deeds labels={{ "keep column": "Keep sending to each" }} />
        </GradebookBox>
      ))}
      {report.rescaled.map(({ id, slug, label, maximum, earlier_maximum }) => (
        <GradebookBox
          key={id}
          course={course}
          title={`“${label ?? titleOf(slug)}” has a new maximum`}
        >
          <input type="hidden" name="column" value={id} />
          <p>
            {`It was ${earlier_maximum} and is now ${maximum}. New scores are scaled to it. `}
            Earlier grades are wrong unless the gradebook has rescaled them. Sending them again
            corrects that. If Truthlab finds a value that it did not send, it asks first.
          </p>
          <Deeds labels={{ "send all": "Send its scores again", "keep maximum": "Leave them" }} />
        </GradebookBox>
      ))}
      {[...converted].map(([title, cells]) => (
        <GradebookBox key={title} course={course} title={`${title} shows other values`} isCalm>
          <p>
            The gradebook accepts the scores, but reports other numbers. Check whether the column
            has a scale or a multiplier, or these grades are overridden there.
          </p>
          <p class="text-muted">{abridgeNames(cells.map(describe), STUDENTS_SHOWN_MAX)}</p>
        </GradebookBox>
      ))}
    </>
  );
}

function UnlinkedScores({ course, report: { unlinked, needingLink }, titleOf }: ReportProps) {
  if (unlinked.length === 0) return null;
  const counts = unlinked.map(({ slug, count }) =>
    `${titleOf(slug)}: ${formatCount(count, "score")}`
  );
  return (
    <GradebookBox course={course} title="Scores that need a link" isCalm={needingLink.length === 0}>
      <p>
        Truthlab has found no column for these exercises. Add their links to the course and open
        each once. If an exercise should not count, remove it from the class.
        {course.columns_error &&
          ` Truthlab cannot read or add the gradebook’s columns: ${course.columns_error}`}
      </p>
      <p class="text-muted">{counts.join("; ")}</p>
    </GradebookBox>
  );
}

function ExcusedStudents({ course, report: { excused }, titleOf, nameOf }: ReportProps) {
  if (excused.length === 0) return null;
  const namesOf = (cells: Cell[]) => [...new Set(cells.map((cell) => cell.learnerId))].map(nameOf);
  return (
    <GradebookBox course={course} title="Excuse these students in the gradebook too" isCalm>
      <p>
        Truthlab can only take back its own score, and the gradebook may count an empty cell as 0.
        {" "}
        {EXCUSE_ADVICE.get(course.product)} Truthlab cannot see that entry, so this list stays.
      </p>
      {[...Map.groupBy(excused, ({ slug }) => slug)].map(([slug, cells]) => (
        <p key={slug} class="text-muted">
          <a
            href={matrixUrl(course.cohort_id, { progress: "excused", exercise: slug })}
            class="text-accent underline underline-offset-4"
          >
            {titleOf(slug)}
          </a>: {abridgeNames(namesOf(cells), STUDENTS_SHOWN_MAX)}
        </p>
      ))}
    </GradebookBox>
  );
}

function ReadingProblem({ course, report: { columns }, titleOf }: ReportProps) {
  const isRefused = columns.some(isUnreadable);
  const unread = columns.filter(isRefused ? isUnreadable : (each) => each.results_refusal !== null);
  if (unread.length === 0) return null;
  const { what, advice } = PROBLEM_TEXTS[unread[0].results_refusal ?? "not allowed"];
  const exercises = [...new Set(unread.map(({ slug }) => titleOf(slug)))].join(", ");
  const title = isRefused ? "Truthlab cannot read the grades" : "The last comparison failed";
  return (
    <GradebookBox course={course} title={title} isCalm>
      <p>
        {unread.length < columns.length && `This affects ${exercises}. `}
        {!isRefused ? `${what}. ${advice}` : "Ask the platform’s administrator to let it read " +
          "results. Until then, it does not notice lost grades. A new score, or sending all " +
          "scores again, can overwrite what a teacher entered."}
      </p>
      <p class="text-sm text-muted">{unread[0].results_error}</p>
      {isRefused && <Deeds labels={{ "send all": "Send all scores again" }} />}
    </GradebookBox>
  );
}
