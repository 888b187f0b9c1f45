import { type Context, HttpError, page } from "fresh";
import { FormError } from "@/components/Alert.tsx";
import { Page } from "@/components/Page.tsx";
import { CohortHeader } from "@/server/classes/CohortHeader.tsx";
import { Downloads, readDownloads } from "@/server/classes/grades/Downloads.tsx";
import { actorIdOf, createFieldReader, loadCohort } from "@/server/classes/load_cohort.ts";
import { define } from "@/server/site/define.ts";
import type { State } from "@/server/site/state.ts";
import { listCourses } from "@/server/lti/courses.ts";
import { submitGradebookForm } from "@/server/lti/decisions.ts";
import { loadCourse } from "@/server/lti/CourseSection.tsx";
import { GradebookSection, readGradebook } from "@/server/lti/Gradebook.tsx";
import { markNotificationsRead } from "@/server/notifications/notifications.ts";

export const handler = define.handlers({
  GET: (ctx) => showGrades(ctx),

  async POST(ctx) {
    const { id } = await loadCohort(ctx);
    const { db } = ctx.state.services;
    const readField = await createFieldReader(ctx.req);
    const course = await loadCourse(db, id, readField("course"));
    const path = `/teach/cohorts/${id}/exports`;
    try {
      await submitGradebookForm(db, { course, actorId: actorIdOf(ctx), readField });
      return ctx.redirect(path, 303);
    } catch (error) {
      if (!(error instanceof HttpError)) throw error;
      if (readField("list") === "") return await showGrades(ctx, error);
      const query = new URLSearchParams(readField("list"));
      query.set("refused", "yes");
      return ctx.redirect(`${path}/changes?${query}`, 303);
    }
  },
});

async function showGrades(ctx: Context<State>, refusal?: HttpError) {
  const downloads = await readDownloads(ctx);
  const { cohort } = downloads;
  const { db } = ctx.state.services;
  const courses = await listCourses(db, cohort.id);
  await markNotificationsRead(db, actorIdOf(ctx), ctx.url.pathname);
  const allExercises = await ctx.state.services.grading.exercises();
  return page(
    {
      cohort,
      downloads,
      gradebooks: await Promise.all(courses.map((course) => readGradebook(db, course))),
      allExercises,
      error: refusal?.message,
    },
    { status: refusal?.status },
  );
}

export default define.page<typeof handler>(({ data, state }) => {
  const { cohort, gradebooks } = data;
  const titleOf = (slug: string) =>
    data.allExercises.find((each) => each.slug === slug)?.title ?? slug;
  return (
    <Page title={`Grades of ${cohort.name}`}>
      <CohortHeader
        cohort={cohort}
        title="Grades"
        currentTab="/exports"
        role={state.learner!.role}
      />
      {data.error && <FormError class="mt-8">{data.error}</FormError>}
      {gradebooks.map((each) => (
        <GradebookSection key={each.course.id} gradebook={each} titleOf={titleOf} />
      ))}
      <Downloads {...data.downloads} />
    </Page>
  );
});
