import { HttpError, page } from "fresh";
import { renderToString } from "preact-render-to-string";
import { PageHead } from "@/components/Page.tsx";
import Workspace from "@/islands/Workspace.tsx";
import type { SectionLink } from "@/islands/workspace/WorkspaceHead.tsx";
import { locateLesson, type Stop } from "@/lib/path.ts";
import { relyingPartyOf } from "@/server/accounts/relying_party.ts";
import { listSections, type Section } from "@/server/chapter/sections.ts";
import {
  listUnreadNotifications,
  markNotificationsRead,
} from "@/server/notifications/notifications.ts";
import { listLearnerStops } from "@/server/path/learner_stops.ts";
import { define } from "@/server/site/define.ts";
import { ExerciseTask } from "@/server/submissions/ExerciseTask.tsx";
import { loadExerciseWork } from "@/server/submissions/load_exercise_work.ts";
import { readSolutionAccess } from "@/server/submissions/solutions/solution_access.ts";

const NOT_FOUND_MESSAGE =
  "There is no such exercise. If your class uses it, sign in after it opens.";

export const handler = define.handlers({
  async GET(ctx) {
    const { learner, services: { db, grading } } = ctx.state;
    const exercise = await grading.exercise(ctx.params.slug);
    if (exercise === undefined) throw new HttpError(404, NOT_FOUND_MESSAGE);
    const unreadNotifications = learner ? await listUnreadNotifications(db, learner.id) : [];
    if (learner && unreadNotifications.length > 0) {
      await markNotificationsRead(db, learner.id, ctx.url.pathname);
    }
    const sections = await listSections();
    const stops = await listLearnerStops(ctx.state);
    const { work, task } = await loadExerciseWork(ctx.state, exercise, stops);
    return page(
      {
        work,
        section: findSectionLink(exercise.slug, stops, sections),
        task: {
          ...task,
          news: unreadNotifications.filter(({ slug }) => slug === exercise.slug)
            .map(({ id, kind, text, path }) => ({ id, kind, text, path })),
          origin: relyingPartyOf(ctx).origin,
          explainedIn: sections.filter(({ exercises }) => exercises?.includes(exercise.slug)),
          didPass: work.attempts.some(({ standing }) => standing === "passed"),
          solution: learner &&
            await readSolutionAccess(db, {
              learnerId: learner.id,
              isStaff: ctx.state.isStaff,
              slug: exercise.slug,
            }),
        },
        // Do not cache the page: "Back" would show it as it was before the learner's submission.
      },
      { headers: { "Cache-Control": "no-store" } },
    );
  },
});

/** Returns the exercise's editor in a section, or else the section that it follows on the path. */
function findSectionLink(
  slug: string,
  stops: readonly Stop[],
  sections: readonly Section[],
): SectionLink | undefined {
  const host = sections.find(({ embeddedExercises }) => embeddedExercises.includes(slug));
  if (host) return { href: `/chapter/${host.slug}#exercise-${slug}`, title: host.title };
  const stop = stops.find(({ id }) => id === `exercise/${slug}`);
  const section = sections.find((section) => section.slug === stop?.section);
  return stop && section && { href: locateLesson(stop), title: section.title };
}

export default define.page<typeof handler>(({ data: { work, task, section } }) => (
  <>
    <PageHead title={work.title} about={task.exercise.summary} />
    <Workspace
      exercise={work}
      taskHtml={renderToString(<ExerciseTask {...task} stages={work.stages} />)}
      section={section}
    />
  </>
));
