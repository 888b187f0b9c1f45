import { HttpError, page } from "fresh";
import { sortChecks } from "@/explanations/results/sort_checks.ts";
import { describeMistake } from "@/server/classes/mistakes/describe_mistake.ts";
import { define } from "@/server/site/define.ts";
import { loadSubmissionForStaff } from "@/server/submissions/load_submission.ts";
import { chooseFittingCheck } from "@/server/submissions/mistakes/choose_fitting_check.ts";
import { readFamilies } from "@/server/submissions/mistakes/families.ts";
import { findMistakeName } from "@/server/submissions/mistakes/mistake_hints.ts";
import { ProjectorPage } from "@/server/submissions/mistakes/ProjectorPage.tsx";

export const handler = define.handlers({
  /** Shows a submission's mistake in class: its sentence, and a run that fits it. */
  async GET(ctx) {
    const { db, grading } = ctx.state.services;
    const submission = await loadSubmissionForStaff(ctx);
    const { id, slug, verdict } = submission;
    if (verdict === null || verdict.verdict === "passed" || verdict.verdict === "our fault") {
      throw new HttpError(404, "This submission has no mistake to show.");
    }
    const { family = null, does = null, is_starter } = await findMistakeName(db, id) ?? {};
    const families = await readFamilies(slug);
    const fitting = family && families && chooseFittingCheck(verdict.checks, families, family);
    const check = fitting || sortChecks(verdict.checks).find((each) => each.verdict === "failed");
    const { title: exerciseTitle = slug, continues } = await grading.exercise(slug) ?? {};
    const facts = { isStarter: is_starter === 1, continues, does, check, verdict: verdict.verdict };
    const predicate = describeMistake(facts, 1);
    const heading = `This program ${predicate}`;
    return page({ submission, exerciseTitle, heading, isNamed: does !== null, check });
  },
});

export default define.page<typeof handler>(({ data }) => <ProjectorPage {...data} />);
