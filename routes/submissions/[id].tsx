import { page } from "fresh";
import { Breadcrumbs } from "@/components/Breadcrumbs.tsx";
import { SubmissionReport } from "@/components/SubmissionReport.tsx";
import { markNotificationsRead } from "@/server/notifications/notifications.ts";
import { listPastVerdicts } from "@/server/submissions/regrades/regrades.ts";
import { listComments } from "@/server/submissions/comments.ts";
import LiveSubmission from "@/islands/LiveSubmission.tsx";
import MistakeHint from "@/islands/MistakeHint.tsx";
import { findCheckNamesRule, loadFullSubmission } from "@/server/submissions/load_submission.ts";
import { toPublicSubmission } from "@/server/submissions/public_submission.ts";
import { readMistakeHint } from "@/server/submissions/mistakes/mistake_hints.ts";
import { readExerciseHelp } from "@/server/submissions/read_exercise_help.ts";
import { seesPoints } from "@/server/submissions/sees_points.ts";
import ProgramButtons from "@/islands/ProgramButtons.tsx";
import { findScopeOfWork } from "@/server/classes/cohort_staff.ts";
import { define } from "@/server/site/define.ts";
import { chooseDisplayedVerdict, SubmissionPage } from "@/server/submissions/Attempts.tsx";
import { listUncountedSubmissions } from "@/server/classes/grades/uncounted_submissions.ts";
import { UncountedNotes } from "@/server/classes/grades/UncountedNotes.tsx";

export const handler = define.handlers({
  async GET(ctx) {
    const stored = await loadFullSubmission(ctx);
    const submission = toPublicSubmission(stored, await findCheckNamesRule(ctx, stored));
    const { db, grading } = ctx.state.services;
    if (ctx.state.learner) await markNotificationsRead(db, ctx.state.learner.id, ctx.url.pathname);
    const exercise = await grading.exercise(submission.slug);
    const scope = await findScopeOfWork(ctx, stored.learnerId);
    const comments = await listComments(db, submission.id, scope);
    const past = await listPastVerdicts(db, submission.id, scope);
    const uncounted = ctx.state.learner
      ? await listUncountedSubmissions(db, ctx.state.learner.id, submission.slug)
      : [];
    return page({
      uncounted: uncounted.filter(({ id }) => id === submission.id),
      submission,
      comments,
      past,
      title: exercise?.title ?? submission.slug,
      help: await readExerciseHelp(exercise, submission.language),
      mistakeHint: await readMistakeHint(ctx, stored),
      showsPoints: await seesPoints(ctx),
    });
  },
});

export default define.page<typeof handler>((
  { data: { submission, comments, past, title, help, mistakeHint, showsPoints, uncounted }, url },
) => (
  <SubmissionPage verdict={chooseDisplayedVerdict(submission)} title={title}>
    <Breadcrumbs
      trail={[
        { href: "/exercises", label: "Exercises" },
        { href: `/exercises/${submission.slug}`, label: title },
      ]}
    />
    <UncountedNotes notes={uncounted} />
    <SubmissionReport
      submission={submission}
      title={title}
      shownVerdict={chooseDisplayedVerdict(submission)}
      help={help}
      firstCheck={url.searchParams.get("check") ?? undefined}
      mistakeHint={mistakeHint.state !== "none" && (
        <MistakeHint submissionId={submission.id} initial={mistakeHint} class="mt-6" />
      )}
      programButtons={
        <ProgramButtons
          source={submission.source}
          slug={submission.slug}
          language={submission.language}
        />
      }
      comments={comments}
      past={past}
      showsPoints={showsPoints}
    >
      <LiveSubmission
        id={submission.id}
        createdAt={submission.createdAt}
        state={submission.state}
        shownFailure={submission.firstFailure?.name}
      />
    </SubmissionReport>
  </SubmissionPage>
));
