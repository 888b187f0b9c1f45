import { HttpError, page } from "fresh";
import { renderToString } from "preact-render-to-string";
import { PageHead } from "@/components/Page.tsx";
import { listCohortsOfLearner } from "@/server/classes/roster/members.ts";
import {
  listUnreadNotifications,
  markNotificationsRead,
} from "@/server/notifications/notifications.ts";
import { listLostPasses } from "@/server/submissions/regrades/regrades.ts";
import { relyingPartyOf } from "@/server/accounts/relying_party.ts";
import { seesPoints } from "@/server/submissions/sees_points.ts";
import { define } from "@/server/site/define.ts";
import { listOpenedHints } from "@/server/exercises/hints.ts";
import { readSolutionAccess } from "@/server/submissions/solutions/solution_access.ts";
import Workspace from "@/islands/Workspace.tsx";
import { chooseDisplayedVerdict } from "@/server/submissions/Attempts.tsx";
import { ExerciseTask } from "@/server/submissions/ExerciseTask.tsx";
import { readCohortNotes } from "@/server/classes/cohort_notes.ts";
import { findHiddenNamesRule } from "@/server/classes/cohort_rules.ts";
import { readPublicCheckHints } from "@/server/exercises/public_check_hints.ts";
import { renderHints } from "@/server/exercises/render_hints.ts";
import { listSections, loadExerciseReadme } from "@/server/chapter/sections.ts";

export const handler = define.handlers({
  async GET(ctx) {
    const { db, grading } = ctx.state.services;
    const exercise = await grading.exercise(ctx.params.slug);
    if (exercise === undefined) throw new HttpError(404, "There is no such exercise.");
    const { learner } = ctx.state;
    const exercises = await grading.exercises();
    const index = exercises.findIndex(({ slug }) => slug === exercise.slug);
    const attempts = learner ? await grading.attempts(learner.id, exercise.slug) : [];
    const newestSubmission = attempts[0] && await grading.submission(attempts[0].id);
    const unreadNotifications = learner ? await listUnreadNotifications(db, learner.id) : [];
    if (learner && unreadNotifications.length > 0) {
      await markNotificationsRead(db, learner.id, ctx.url.pathname);
    }
    const hidesChecks = learner !== undefined &&
      await findHiddenNamesRule(db, learner.id, exercise.slug) !== "all";
    return page({
      exercise: hidesChecks
        ? { ...exercise, checkHints: await readPublicCheckHints(exercise) }
        : exercise,
      news: unreadNotifications.filter(({ slug }) => slug === exercise.slug)
        .map(({ id, kind, text, path }) => ({ id, kind, text, path })),
      before: exercises[index - 1],
      after: exercises[index + 1],
      origin: relyingPartyOf(ctx).origin,
      Readme: await loadExerciseReadme(exercise.slug),
      explainedIn: (await listSections())
        .filter(({ exercises }) => exercises?.includes(exercise.slug))
        .map(({ slug, title }) => ({ slug, title })),
      hints: await renderHints(
        exercise.slug,
        learner === undefined ? [] : await listOpenedHints(db, learner.id, exercise.slug),
      ),
      solution: learner === undefined
        ? undefined
        : await readSolutionAccess(db, { learnerId: learner.id, slug: exercise.slug }),
      cohortNotes: learner === undefined
        ? { notes: [], grades: [] }
        : await readCohortNotes(db, learner.id, exercise.slug),
      hasInstructor: learner !== undefined &&
        (await listCohortsOfLearner(db, learner.id)).length > 0,
      regradeFailures: learner === undefined
        ? []
        : await listLostPasses(db, learner.id, exercise.slug),
      showsPoints: await seesPoints(ctx),
      newestSource: newestSubmission?.source,
      attempts: attempts.map((attempt) => ({
        id: attempt.id,
        createdAt: attempt.createdAt,
        standing: chooseDisplayedVerdict(attempt),
        score: attempt.verdict?.score ?? null,
        comments: attempt.comments,
      })),
      // Do not cache the page: "Back" would show it as it was before the learner's submission.
    }, { headers: { "Cache-Control": "no-store" } });
  },
});

/** Link on the page of the last exercise, in place of the next exercise. */
const MORE_PRACTICE_LINK = { href: "/find", title: "Find it" };

export default define.page<typeof handler>(({ data }) => {
  const { exercise, before, after, hints, hasInstructor, newestSource, attempts, ...rest } = data;
  const { slug, title, starter, api, summary, checkHints = {} } = exercise;
  const didPass = attempts.some(({ standing }) => standing === "passed");
  const createExerciseLink = (other: typeof after) =>
    other && { href: `/exercises/${other.slug}`, title: other.title };
  return (
    <>
      <PageHead title={title} about={summary} />
      <Workspace
        slug={slug}
        title={title}
        starter={starter}
        apiSource={api}
        checkHints={checkHints}
        attempts={attempts}
        showsPoints={data.showsPoints}
        hints={{ ...hints, hasInstructor }}
        source={newestSource ?? starter}
        taskHtml={renderToString(<ExerciseTask exercise={exercise} didPass={didPass} {...rest} />)}
        previous={createExerciseLink(before)}
        next={createExerciseLink(after) ?? MORE_PRACTICE_LINK}
      />
    </>
  );
});
