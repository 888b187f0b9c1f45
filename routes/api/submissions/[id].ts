import { loadSubmissionForDisplay } from "@/server/submissions/load_submission.ts";
import { define } from "@/server/site/define.ts";

export const handler = define.handlers({
  /** Returns a submission to its learner or to staff. */
  async GET(ctx) {
    return ctx.json(await loadSubmissionForDisplay(ctx), {
      headers: { "Cache-Control": "no-store" },
    });
  },
});
