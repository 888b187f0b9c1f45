import { page } from "fresh";
import { loadSubmissionForDisplay } from "@/server/submissions/load_submission.ts";
import { define } from "@/server/site/define.ts";
import { findFailedCheck, TraceViewerPage } from "@/server/submissions/TraceViewerPage.tsx";

export const handler = define.handlers({
  async GET(ctx) {
    const { grading } = ctx.state.services;
    const submission = await loadSubmissionForDisplay(ctx);
    const { check } = ctx.params;
    return page({ submission, failure: await findFailedCheck(grading, submission, check) });
  },
});

export default define.page<typeof handler>(({ data: { submission, failure } }) => (
  <TraceViewerPage
    failure={failure}
    trail={[
      { href: `/exercises/${submission.slug}`, label: failure.title },
      { href: `/submissions/${submission.id}`, label: "Submission" },
    ]}
  />
));
