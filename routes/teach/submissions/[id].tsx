import { Fragment } from "preact";
import { type Context, page } from "fresh";
import { Breadcrumbs } from "@/components/Breadcrumbs.tsx";
import { HintsSeen } from "@/components/HintsSeen.tsx";
import { SubmissionReport } from "@/components/SubmissionReport.tsx";
import { COHORT_TABS, type CohortHeaderProps } from "@/server/classes/CohortHeader.tsx";
import { PageTabs } from "@/server/classes/StaffNav.tsx";
import { listCohortsOfLearner } from "@/server/classes/roster/members.ts";
import type { Role } from "@/server/roles.ts";
import { listPastVerdicts } from "@/server/submissions/regrades/regrades.ts";
import { addComment, listComments, removeComment } from "@/server/submissions/comments.ts";
import { enterCohortOfSubmission } from "@/server/site/WorkHeader.tsx";
import ProgramButtons from "@/islands/ProgramButtons.tsx";
import { createListUrl } from "@/server/http/list_url.ts";
import { toFileName } from "@/server/people/to_file_name.ts";
import { define } from "@/server/site/define.ts";
import { listOpenedHints } from "@/server/exercises/hints.ts";
import { listOpenedMistakeHints } from "@/server/submissions/mistakes/mistake_hints.ts";
import type { Submission } from "@/server/submissions/grading_service.ts";
import { chooseDisplayedVerdict, SubmissionPage } from "@/server/submissions/Attempts.tsx";
import { actorIdOf, createFieldReader } from "@/server/classes/load_cohort.ts";
import { loadSubmissionForStaff } from "@/server/submissions/load_submission.ts";
import {
  hasRandomName,
  STAFF_NAME_FIELD,
  storeStaffName,
} from "@/server/learners/StaffNameField.tsx";
import {
  type CommentDraft,
  CommentForm,
  CommentList,
  LineCommentForm,
  readCommentForm,
} from "@/server/submissions/CommentForm.tsx";
import { findScopeOfWork, listVisibleCohorts } from "@/server/classes/cohort_staff.ts";
import type { State } from "@/server/site/state.ts";
import { listUncountedSubmissions } from "@/server/classes/grades/uncounted_submissions.ts";
import { UncountedNotes } from "@/server/classes/grades/UncountedNotes.tsx";
import { toPublicSubmission } from "@/server/submissions/public_submission.ts";
import { readExerciseHelp } from "@/server/submissions/read_exercise_help.ts";

export const handler = define.handlers({
  GET: async (ctx) => page(await loadSubmissionPage(ctx)),

  /** Adds a comment to a line, or deletes one. */
  async POST(ctx) {
    const { db } = ctx.state.services;
    const { submission: { id, source, learnerId }, cohort, cohorts } = await loadSubmissionPage(
      ctx,
    );
    const readField = await createFieldReader(ctx.req);
    if (readField("deed") === "remove") {
      const scope = await findScopeOfWork(ctx, learnerId);
      await removeComment(db, { id: readField("remark"), submissionId: id, scope }, actorIdOf(ctx));
    } else {
      const formResult = readCommentForm(readField, source);
      if ("error" in formResult) {
        return page(await loadSubmissionPage(ctx, formResult), { status: 422 });
      }
      const error = await storeStaffName(ctx, readField);
      if (error !== undefined) {
        const { line, text } = formResult;
        const draft = { line: String(line), text, error, signature: readField(STAFF_NAME_FIELD) };
        return page(await loadSubmissionPage(ctx, draft), { status: 422 });
      }
      const place = { submission_id: id, cohort_id: (cohort ?? cohorts.at(0))?.id };
      await addComment(db, { ...place, ...formResult, author_id: actorIdOf(ctx) });
      return ctx.redirect(`${createPageUrl(ctx.url)}#line-${formResult.line}`, 303);
    }
    return ctx.redirect(`${createPageUrl(ctx.url)}#source`, 303);
  },
});

/** Returns the page's URL, which keeps its cohort, with the comment form open at a line or closed. */
function createPageUrl({ pathname, searchParams }: URL, line = ""): string {
  return createListUrl(pathname, { cohort: searchParams.get("cohort") ?? "", line });
}

async function loadSubmissionPage(ctx: Context<State>, draft?: CommentDraft) {
  const { db, grading } = ctx.state.services;
  const submission = await loadSubmissionForStaff(ctx);
  const exercise = await grading.exercise(submission.slug);
  const hints = await listOpenedHints(db, submission.learnerId, submission.slug);
  const mistakeHints = await listOpenedMistakeHints(db, submission.learnerId, submission.slug);
  const scope = await findScopeOfWork(ctx, submission.learnerId);
  const comments = await listComments(db, submission.id, scope);
  const past = await listPastVerdicts(db, submission.id, scope);
  const visibleIds = new Set((await listVisibleCohorts(ctx)).map(({ id }) => id));
  const cohorts = (await listCohortsOfLearner(db, submission.learnerId)).filter(({ id }) =>
    visibleIds.has(id)
  );
  const uncounted = (await listUncountedSubmissions(db, submission.learnerId, submission.slug))
    .filter(({ id, cohortId }) => id === submission.id && visibleIds.has(cohortId));
  const title = exercise?.title ?? submission.slug;
  const help = await readExerciseHelp(exercise, submission.language);
  const lineCount = submission.source.replace(/\n$/, "").split("\n").length;
  const requestedLine = Number(ctx.url.searchParams.get("line"));
  const line = Number.isInteger(requestedLine) && requestedLine >= 1 && requestedLine <= lineCount
    ? requestedLine
    : undefined;
  const action = ctx.url.pathname + ctx.url.search;
  const form = { draft, lineCount, line, action, needsName: await hasRandomName(ctx) };
  const report = { submission, hints, mistakeHints, comments, past, title, help, form, uncounted };
  return { ...report, cohorts, cohort: await enterCohortOfSubmission(ctx, submission) };
}

export default define.page<typeof handler>(({ data, url, state }) => {
  const { submission, title, hints, comments, past, cohorts, form } = data;
  const { line } = form;
  const { source, slug, language } = submission;
  return (
    <SubmissionPage verdict={chooseDisplayedVerdict(submission)} title={title}>
      <Navigation cohort={data.cohort} role={state.learner!.role} />
      <LearnerLinks submission={submission} cohorts={cohorts} />
      <UncountedNotes notes={data.uncounted} />
      <SubmissionReport
        showsPoints
        submission={toPublicSubmission(submission, "all")}
        findingScore={submission.deepCheck?.finding?.score}
        title={title}
        shownVerdict={chooseDisplayedVerdict(submission)}
        isForStaff
        help={data.help}
        firstCheck={url.searchParams.get("check") ?? undefined}
        comments={comments}
        past={past}
        programButtons={
          <ProgramButtons
            author={toFileName(submission.learnerName)}
            source={source}
            slug={slug}
            language={language}
          />
        }
        commentFormState={{
          line,
          createUrl: (number) => createPageUrl(url, String(number)),
          form: line && <LineCommentForm {...form} line={line} />,
        }}
        commentForm={
          <>
            {line === undefined && <CommentForm {...form} />}
            <CommentList comments={comments} />
          </>
        }
      />
      <HintsSeen
        hints={hints}
        mistakeHints={data.mistakeHints}
        submittedAt={submission.createdAt}
      />
    </SubmissionPage>
  );
});

/** A cohort's header without its title, since the verdict is the page's heading. */
function Navigation({ cohort, role }: { cohort?: CohortHeaderProps["cohort"]; role: Role }) {
  const href = createListUrl("/teach/submissions", { cohort: cohort?.id ?? "" });
  const list = { href, label: "Submissions" };
  if (cohort === undefined) return <Breadcrumbs trail={[list]} />;
  const home = { href: `/teach/cohorts/${cohort.id}`, label: cohort.name };
  const tabs = COHORT_TABS.map((tab) => ({ ...tab, href: home.href + tab.href }));
  return (
    <div class="-mt-5 mb-8 space-y-2 sm:-mt-9">
      <Breadcrumbs trail={[{ href: "/teach", label: "Classes" }, home, list]} />
      <PageTabs
        label={cohort.name}
        tabs={tabs}
        currentPath={`${home.href}/exercises`}
        role={role}
      />
    </div>
  );
}

/**
 * Links to the learner's work on this exercise in each cohort. Instructors can also set a grade
 * there.
 */
function LearnerLinks({ submission: { learnerId, learnerName, slug }, cohorts }: {
  submission: Pick<Submission, "learnerId" | "learnerName" | "slug">;
  cohorts: readonly { readonly id: string; readonly name: string }[];
}) {
  if (cohorts.length === 0) return null;
  const learner = encodeURIComponent(learnerId);
  return (
    <p class="mt-3 break-words text-sm text-muted">
      {cohorts.map(({ id, name }, index) => (
        <Fragment key={id}>
          {index > 0 && <br />}
          <a
            href={`/teach/cohorts/${id}/learners/${learner}?exercise=${slug}`}
            class="font-medium text-accent hover:underline"
          >
            All attempts and the grade of <bdi>{learnerName}</bdi> in <bdi>{name}</bdi>
          </a>
        </Fragment>
      ))}
    </p>
  );
}
