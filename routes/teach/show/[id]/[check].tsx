import { HttpError, page } from "fresh";
import { loadSubmissionForStaff } from "@/server/submissions/load_submission.ts";
import { ProjectorPage } from "@/server/submissions/mistakes/ProjectorPage.tsx";
import { define } from "@/server/site/define.ts";

export const handler = define.handlers({
  /** Shows a counterexample in class, without the learner's name. */
  async GET(ctx) {
    const submission = await loadSubmissionForStaff(ctx);
    const check = submission.verdict?.checks.find(({ name }) => name === ctx.params.check);
    if (check === undefined) throw new HttpError(404, "This submission does not fail this check.");
    const exercise = await ctx.state.services.grading.exercise(submission.slug);
    const exerciseTitle = exercise?.title ?? submission.slug;
    return page({ submission, exerciseTitle, heading: check.promise, check });
  },
});

export default define.page<typeof handler>(({ data }) => <ProjectorPage {...data} />);
