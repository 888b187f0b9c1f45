import { page } from "fresh";
import { CohortHeader } from "@/components/CohortHeader.tsx";
import { Page } from "@/components/Page.tsx";
import { Downloads, readDownloads } from "@/server/classes/grades/Downloads.tsx";
import { actorIdOf, createFieldReader, loadCohort } from "@/server/classes/load_cohort.ts";
import { define } from "@/server/site/define.ts";
import { listCourses } from "@/server/lti/courses.ts";
import { submitGradebookForm } from "@/server/lti/decisions.ts";
import { loadCourse } from "@/server/lti/CourseSection.tsx";
import { GradebookSection, readGradebook } from "@/server/lti/Gradebook.tsx";
import { markNotificationsRead } from "@/server/notifications/notifications.ts";

export const handler = define.handlers({
  async GET(ctx) {
    const downloads = await readDownloads(ctx);
    const { cohort } = downloads;
    const { db } = ctx.state.services;
    const courses = await listCourses(db, cohort.id);
    await markNotificationsRead(db, actorIdOf(ctx), ctx.url.pathname);
    return page({
      cohort,
      downloads,
      gradebooks: await Promise.all(courses.map((course) => readGradebook(db, course))),
      allExercises: await ctx.state.services.grading.exercises(),
    });
  },

  async POST(ctx) {
    const cohort = await loadCohort(ctx);
    const { db } = ctx.state.services;
    const readField = await createFieldReader(ctx.req);
    const course = await loadCourse(db, cohort.id, readField("course"));
    await submitGradebookForm(db, { course, actorId: actorIdOf(ctx), readField });
    return ctx.redirect(`/teach/cohorts/${cohort.id}/exports`, 303);
  },
});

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
        otherInstructorNames={state.otherInstructorNames}
      />
      {gradebooks.map((each) => (
        <GradebookSection key={each.course.id} gradebook={each} titleOf={titleOf} />
      ))}
      <Downloads {...data.downloads} />
    </Page>
  );
});
