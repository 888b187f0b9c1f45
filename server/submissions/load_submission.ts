import { HttpError } from "fresh";
import type { HiddenNamesRule } from "@/server/db/schema.ts";
import { findHiddenNamesRule } from "@/server/classes/cohort_rules.ts";
import type { GradingService, Submission } from "./grading_service.ts";
import { type PublicSubmission, toPublicSubmission } from "./public_submission.ts";
import {
  findPersonId,
  findScopeOfWork,
  isStaffForExercise,
  isStaffForWork,
  listStudiedSlugs,
} from "@/server/classes/cohort_staff.ts";
import type { RequestContext } from "@/server/learners/request_context.ts";
import { withRosterNames } from "@/server/people/roster_names.ts";
import { assertNotWithheld } from "@/server/classes/studying_staff.ts";
import { describeClassScore, listClassScores } from "@/server/classes/grades/class_scores.ts";
import { listUncountedSubmissions } from "@/server/classes/grades/uncounted_submissions.ts";

export type SubmissionContext = RequestContext<{ readonly grading: GradingService }>;

/**
 * Returns the submission in the URL, with the fields that its learner and staff may see.
 *
 * @throws HttpError 404 for everyone else, so that they cannot tell whether it exists.
 */
export async function loadSubmissionForDisplay(
  ctx: SubmissionContext,
): Promise<PublicSubmission & { readonly scoreNote?: string }> {
  const submission = await loadFullSubmission(ctx);
  const shown = toPublicSubmission(submission, await findCheckNamesRule(ctx, submission));
  return { ...shown, scoreNote: await readScoreNote(ctx, submission) };
}

/** Tells a submission's learner which of their cohorts count fewer points than the grader gave. */
async function readScoreNote(
  { state }: SubmissionContext,
  { id, learnerId, slug, verdict }: Submission,
): Promise<string | undefined> {
  if (verdict === null || learnerId !== state.learner?.id) return undefined;
  const { db } = state.services;
  const uncounted = (await listUncountedSubmissions(db, learnerId, slug))
    .filter((each) => each.id === id);
  const sentences = uncounted.map(({ cohortName, reason }) =>
    `This submission does not count in ${cohortName}, because it ${reason}.`
  );
  if (uncounted.some(({ isFromEarlierClass }) => isFromEarlierClass)) {
    sentences.push("To get points there, submit the program again.");
  }
  const texts = (await listClassScores(db, learnerId, slug))
    .filter(({ state }) => state !== "excused" && state !== "not begun")
    .filter(({ score }) => score < verdict.score).map(describeClassScore);
  if (texts.length > 0) sentences.push(`Your work counts ${texts.join(" and ")}.`);
  return sentences.join(" ") || undefined;
}

/**
 * Returns the submission in the URL with all stored fields. Some of them are hidden from learners.
 *
 * @throws HttpError 404 for everyone except the submission's learner and staff, and 403 for
 * staff from whom it is withheld.
 */
export async function loadFullSubmission(ctx: SubmissionContext): Promise<Submission> {
  const submission = await ctx.state.services.grading.submission(ctx.params.id);
  const isOwn = submission !== undefined && submission.learnerId === ctx.state.learner?.id;
  if (submission === undefined || !(isOwn || await isStaffForWork(ctx, submission))) {
    throw new HttpError(404, "There is no such submission, or it is not yours.");
  }
  if (!isOwn) await assertNotWithheld(ctx, submission);
  return submission;
}

/**
 * Like `loadFullSubmission`, for a page that shows all checks and the name of the mistake. The
 * learner has their name on the roster.
 *
 * @throws HttpError 403 for a staff member's own work as a student.
 */
export async function loadSubmissionForStaff(ctx: SubmissionContext): Promise<Submission> {
  const submission = await loadFullSubmission(ctx);
  const isOwn = submission.learnerId === ctx.state.learner?.id;
  if (isOwn && !await isStaffForExercise(ctx.state, submission.slug)) {
    throw new HttpError(403, "You submitted this as a student. Open it from the exercise's page.");
  }
  const scope = await findScopeOfWork(ctx, submission.learnerId);
  return (await withRosterNames(ctx.state.services.db, [submission], scope))[0];
}

/**
 * Returns the rule for which checks' names the current user may see. Staff see all of them, unless
 * they have to solve the exercise themselves. Then their cohort's rule binds their test student too.
 */
export async function findCheckNamesRule(
  { state }: SubmissionContext,
  { learnerId, slug }: Pick<Submission, "learnerId" | "slug">,
): Promise<HiddenNamesRule> {
  const { db } = state.services;
  if (await isStaffForExercise(state, slug)) return "all";
  const staffId = state.studentView && await findPersonId(state);
  const isStudying = staffId && (await listStudiedSlugs(db, staffId, [slug])).length > 0;
  return await findHiddenNamesRule(db, isStudying ? staffId : learnerId, slug);
}
