import { page } from "fresh";
import { loadSubmissionForStaff } from "@/server/submissions/load_submission.ts";
import { define } from "@/server/site/define.ts";
import { findFailedCheck, TraceViewerPage } from "@/server/submissions/TraceViewerPage.tsx";
import { toPublicSubmission } from "@/server/submissions/public_submission.ts";

export const handler = define.handlers({
  async GET(ctx) {
    const { grading } = ctx.state.services;
    const submission = await loadSubmissionForStaff(ctx);
    return page({
      submission,
      failure: await findFailedCheck(
        grading,
        toPublicSubmission(submission, "all"),
        ctx.params.check,
      ),
    });
  },
});

export default define.page<typeof handler>(({ data: { submission, failure } }) => (
  <TraceViewerPage
    failure={failure}
    isForStaff
    trail={[
      { href: "/teach/submissions", label: "Submissions" },
      { href: `/teach/submissions/${submission.id}`, label: submission.learnerName },
    ]}
  />
));
