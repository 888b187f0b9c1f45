import { HttpError, page } from "fresh";
import { PageHead } from "@/components/Page.tsx";
import type { CheckResult } from "@/engine/types.ts";
import TraceViewer from "@/islands/TraceViewer.tsx";
import { loadFullSubmission } from "@/server/submissions/load_submission.ts";
import { define } from "@/server/site/define.ts";

export const handler = define.handlers({
  /** Shows a counterexample in class, without the learner's name. */
  async GET(ctx) {
    const { grading } = ctx.state.services;
    const submission = await loadFullSubmission(ctx);
    const check = submission.verdict?.checks.find(({ name }) => name === ctx.params.check);
    if (check === undefined) throw new HttpError(404, "This submission does not fail this check.");
    const exercise = await grading.exercise(submission.slug);
    const { id, language } = submission;
    return page({
      id,
      language,
      check: removeProgram(check),
      title: exercise?.title ?? submission.slug,
    });
  },
});

/** Removes the source of the program, whose comments may contain the author's name. */
function removeProgram(check: CheckResult): CheckResult {
  const { counterexample } = check;
  return {
    ...check,
    counterexample: counterexample === null
      ? null
      : { ...counterexample, program: "", output: undefined },
  };
}

export default define.page<typeof handler>(({ data: { id, language, check, title } }) => (
  <div class="trace-page">
    <PageHead title={`${check.name}: ${title}`} />
    <div class="trace-page-head">
      <p>{title}</p>
      <h1>{check.promise}</h1>
    </div>
    {check.counterexample === null
      ? <p class="px-4 sm:px-8">{check.message} There is no run to show for this failure.</p>
      : (
        <TraceViewer
          promise={check.promise}
          message={check.message}
          counterexample={check.counterexample}
          language={language}
          submission={id}
        />
      )}
  </div>
));
