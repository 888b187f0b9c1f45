import { Button } from "@/components/Button.tsx";
import { listPeople } from "@/server/classes/roster/list_people.ts";
import type { Database } from "@/server/db/schema.ts";
import { ComparisonSection, type CourseComparison, readComparison } from "./Comparison.tsx";
import { type CohortCourse, listCourses } from "./courses.ts";
import { type FailedScore, listFailedScores } from "./failed_scores.ts";
import { type GradebookProblem, PROBLEM_TEXTS } from "./refusals.ts";
import { listNames } from "./RosterUpdateNotes.tsx";

/** The gradebooks of a cohort's courses. */
export interface CourseGradebook {
  readonly courses: readonly {
    course: CohortCourse;
    failed: readonly FailedScore[];
    comparison: CourseComparison;
  }[];
  /** Names of the members by id, if any score has failed or differs. */
  readonly names: ReadonlyMap<string | undefined, string>;
}

/** Maximum number of students to name for one problem and exercise. */
const STUDENTS_SHOWN_MAX = 10;

/** Returns a cohort's gradebooks; undefined if no learning platform has opened the cohort. */
export async function readCourseGradebook(
  db: Database,
  cohortId: string,
): Promise<CourseGradebook | undefined> {
  const courses = await Promise.all((await listCourses(db, cohortId))
    .map(async (course) => ({
      course,
      failed: await listFailedScores(db, course),
      comparison: await readComparison(db, course),
    })));
  if (courses.length === 0) return undefined;
  const needsNames = courses.some(({ failed, comparison }) =>
    failed.length + comparison.differences.length > 0
  );
  const people = needsNames ? await listPeople(db, cohortId) : [];
  return { courses, names: new Map(people.map(({ member, name }) => [member?.id, name])) };
}

/** Returns, for example, "2 scores have not reached the gradebook". */
export function describeFailedScores(count: number): string {
  return `${count === 1 ? "1 score has" : `${count} scores have`} not reached the gradebook`;
}

interface GradebookProps {
  readonly gradebook: CourseGradebook;
  readonly isArchived: boolean;
  /** True if the reader has just chosen "Send all scores again". */
  readonly isSendingAll: boolean;
  /** Titles of the exercises by slug. */
  readonly titles: ReadonlyMap<string, string>;
}

/** Shows whether scores arrive in the gradebooks, and what to do if they do not. */
export function GradebookSection(props: GradebookProps) {
  const { courses, names } = props.gradebook;
  const settingsPath = `/teach/cohorts/${courses[0].course.cohort_id}/settings`;
  return (
    <section class="mt-10 max-w-3xl">
      <h2 class="text-2xl font-semibold tracking-tight">Gradebook of your course</h2>
      <p class="mt-2 text-[0.9375rem] text-muted">
        Truthlab sends each new score to{" "}
        {courses.map(({ course }) => `${course.title} (${course.platform})`).join(" and ")}{" "}
        by itself, for students who opened Truthlab from there. Every hour, it compares the
        gradebook with its own scores and sends those that are missing. The{" "}
        <a href={settingsPath} class="underline underline-offset-4">settings</a>{" "}
        say whether it adds columns and sends zeros.
      </p>
      {props.isSendingAll && (
        <p role="status" class="mt-4 font-medium text-good">
          Truthlab is sending all scores again. Any that the gradebook refuses will be listed here.
        </p>
      )}
      {props.isArchived
        ? (
          <p class="mt-4 text-[0.9375rem]">
            Nothing is sent or compared while the class is archived.
          </p>
        )
        : courses.map(({ course, comparison }) => (
          <ComparisonSection
            key={course.id}
            course={course}
            comparison={comparison}
            names={names}
            titles={props.titles}
          />
        ))}
      {courses.filter(({ failed }) => failed.length > 0).map(({ course, failed }) => (
        <div
          key={course.id}
          role="alert"
          class="mt-4 break-words rounded-xl border border-warn px-5 py-4 text-[0.9375rem]"
        >
          <h3 class="text-lg font-semibold">
            {`${describeFailedScores(failed.length)} of ${course.title}`}
          </h3>
          {[...Map.groupBy(failed, ({ problem }) => problem)].map(([problem, scores]) => (
            <Problem key={problem} {...props} problem={problem} scores={scores} />
          ))}
          <form method="post" action={settingsPath} class="mt-5 flex flex-wrap items-center gap-3">
            <input type="hidden" name="course" value={course.id} />
            <Button kind="secondary" name="deed" value="retry scores">Try again now</Button>
            <span class="text-muted">Truthlab also tries by itself, at least once an hour.</span>
          </form>
        </div>
      ))}
    </section>
  );
}

function Problem(
  { gradebook: { names }, titles, problem, scores }: GradebookProps & {
    problem: GradebookProblem;
    scores: readonly FailedScore[];
  },
) {
  const { what, advice } = PROBLEM_TEXTS[problem];
  const describe = ({ learnerId, score }: FailedScore) =>
    `${names.get(learnerId) ?? "A former member"} (${score ?? "withdrawn"})`;
  return (
    <div class="mt-4">
      <p>
        <strong class="font-semibold">{what}.</strong> {advice}
      </p>
      <ul class="mt-2 list-disc space-y-1 pl-5">
        {[...Map.groupBy(scores, ({ slug }) => slug)].map(([slug, ofExercise]) => (
          <li key={slug}>
            {`${titles.get(slug) ?? slug}: ${
              listNames(ofExercise.map(describe), STUDENTS_SHOWN_MAX)
            }`}
          </li>
        ))}
      </ul>
      <p class="mt-2 text-sm text-muted">{scores[0].error}</p>
    </div>
  );
}
