import { HttpError, page } from "fresh";
import { listExampleIds } from "@/server/classes/mistakes/class_mistakes.ts";
import { describeMistake } from "@/server/classes/mistakes/describe_mistake.ts";
import { define } from "@/server/site/define.ts";
import { loadSubmissionForStaff } from "@/server/submissions/load_submission.ts";
import { findMistakeName } from "@/server/submissions/mistakes/mistake_hints.ts";
import { ProjectorPage } from "@/server/submissions/mistakes/ProjectorPage.tsx";
import { findShortestExample, findShownCheck } from "@/server/submissions/mistakes/shown_check.ts";

export const handler = define.handlers({
  /**
   * Shows a submission's mistake in class: its sentence, and a run that fits it. With `cohort`,
   * `mistake` and `section`, leads to the shortest run of that group. Finding it means reading every
   * verdict of the group, which would be too slow for the lists that link here.
   */
  async GET(ctx) {
    const { db, grading } = ctx.state.services;
    const submission = await loadSubmissionForStaff(ctx);
    const { id, slug, verdict } = submission;
    if (verdict === null || verdict.verdict === "passed" || verdict.verdict === "our fault") {
      throw new HttpError(404, "This submission has no mistake to show.");
    }
    const { cohort = "", mistake: key = "", section } = Object.fromEntries(ctx.url.searchParams);
    const ids = await listExampleIds(db, cohort, { slug, key, section });
    const shortestId = ids.includes(id) ? await findShortestExample({ db, grading }, ids) : id;
    if (shortestId !== id) return ctx.redirect(`/teach/show/${shortestId}`, 303);
    const { does = null, is_starter } = await findMistakeName(db, id) ?? {};
    const check = await findShownCheck(db, submission);
    const { title: exerciseTitle = slug, continues } = await grading.exercise(slug) ?? {};
    const facts = { isStarter: is_starter === 1, continues, does, check, verdict: verdict.verdict };
    const predicate = describeMistake(facts, 1);
    const heading = `This program ${predicate}`;
    return page({ submission, exerciseTitle, heading, isNamed: does !== null, check });
  },
});

export default define.page<typeof handler>(({ data }) => <ProjectorPage {...data} />);
