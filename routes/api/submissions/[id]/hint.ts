import { readMediaType } from "@/server/http/read_body.ts";
import { define } from "@/server/site/define.ts";
import { loadFullSubmission } from "@/server/submissions/load_submission.ts";
import { openMistakeHint, readMistakeHint } from "@/server/submissions/mistakes/mistake_hints.ts";

const NO_STORE = { headers: { "Cache-Control": "no-store" } };

export const handler = define.handlers({
  /** Says whether the submission's mistake has a name that its learner can open as a hint. */
  async GET(ctx) {
    return ctx.json(await readMistakeHint(ctx, await loadFullSubmission(ctx)), NO_STORE);
  },

  /** Opens the hint and records that. A form post redirects to the submission's page. */
  async POST(ctx) {
    const submission = await loadFullSubmission(ctx);
    const hint = await openMistakeHint(ctx, submission);
    return readMediaType(ctx.req) === "application/x-www-form-urlencoded"
      ? ctx.redirect(`/submissions/${submission.id}`, 303)
      : ctx.json(hint, NO_STORE);
  },
});
