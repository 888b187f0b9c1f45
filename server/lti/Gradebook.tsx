import { listCourses } from "./courses.ts";
import { listUnsentScores, type UnsentScore } from "./unsent_scores.ts";
import type { Database } from "@/server/db/schema.ts";

/** The gradebook of a cohort's course. */
export interface CourseGradebook {
  /** Titles of the courses, with their platforms. */
  readonly courses: readonly string[];
  /** Scores that the platform has refused or not answered. */
  readonly failed: readonly UnsentScore[];
}

/** Maximum number of failed scores to show. */
export const FAILED_SCORES_SHOWN_MAX = 200;

/** Returns a cohort's gradebook; undefined if no learning platform has opened the cohort. */
export async function readCourseGradebook(
  db: Database,
  cohortId: string,
): Promise<CourseGradebook | undefined> {
  const courses = await listCourses(db, cohortId);
  if (courses.length === 0) return undefined;
  return {
    courses: courses.map(({ title, platform }) => `${title} (${platform})`),
    failed: await listUnsentScores(db, {
      cohortId,
      hasFailed: true,
      limit: FAILED_SCORES_SHOWN_MAX,
    }),
  };
}

/** Returns, for example, "2 scores have not reached the gradebook". */
export function describeFailedScores(count: number): string {
  return `${count === 1 ? "1 score has" : `${count} scores have`} not reached the gradebook`;
}

/** Shows whether scores arrive in the gradebook. */
export function GradebookSection({ gradebook, titles }: {
  gradebook: CourseGradebook;
  /** Titles of the exercises by slug. */
  titles: ReadonlyMap<string, string>;
}) {
  const { courses, failed } = gradebook;
  return (
    <section class="mt-10 max-w-3xl">
      <h2 class="text-2xl font-semibold tracking-tight">Gradebook of your course</h2>
      <p class="mt-2 text-[0.9375rem] text-muted">
        Truthlab sends each new score to {courses.join(" and ")}{" "}
        by itself, for students who opened Truthlab from there.
      </p>
      {failed.length > 0 && (
        <div role="alert" class="mt-4 rounded-xl border border-warn px-5 py-4 text-[0.9375rem]">
          <p class="font-semibold">{describeFailedScores(failed.length)}. Truthlab keeps trying.</p>
          <ul class="mt-2 space-y-1">
            {failed.map(({ learnerId, learnerName, slug, score, error }) => (
              <li key={`${learnerId} ${slug}`} class="break-words">
                {learnerName}, {titles.get(slug) ?? slug}, {score} of 100:{" "}
                <span class="text-muted">{error}</span>
              </li>
            ))}
          </ul>
        </div>
      )}
    </section>
  );
}
