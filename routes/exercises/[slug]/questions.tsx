import { HttpError, page } from "fresh";
import { Breadcrumbs } from "@/components/Breadcrumbs.tsx";
import { ButtonLink } from "@/components/Button.tsx";
import { Page } from "@/components/Page.tsx";
import { hasQuestions, QUESTION_COUNTS } from "@/lib/program_question.ts";
import { askerOf } from "@/server/submissions/grader/replay_queue.ts";
import { define } from "@/server/site/define.ts";
import { ProgramQuestions } from "@/server/submissions/questions/ProgramQuestions.tsx";

export const handler = define.handlers({
  /** Asks new questions about the learner's newest program that has passed. */
  async GET(ctx) {
    const { params: { slug }, state: { learner, services: { grading } } } = ctx;
    const exercise = await grading.exercise(slug);
    if (exercise === undefined || !hasQuestions(exercise)) {
      throw new HttpError(404, "There is no such exercise, or it has no questions.");
    }
    const attempts = learner === undefined ? [] : await grading.attempts(learner.id, slug);
    const passed = attempts.find(({ verdict }) => verdict?.verdict === "passed");
    const submission = passed && await grading.submission(passed.id);
    if (submission === undefined) {
      throw new HttpError(
        403,
        "These questions are about your own program. Pass the exercise first.",
      );
    }
    const questions = await grading.makeQuestions(
      askerOf(ctx),
      submission,
      QUESTION_COUNTS.learner,
    );
    const data = { slug, title: exercise.title, submission, questions };
    return page(data, { headers: { "Cache-Control": "no-store" } });
  },
});

export default define.page<typeof handler>((
  { data: { slug, title, submission, questions }, url },
) => (
  <Page title={`Explain your program: ${title}`}>
    <Breadcrumbs
      trail={[
        { href: "/exercises", label: "Exercises" },
        { href: `/exercises/${slug}`, label: title },
      ]}
    />
    <h1 class="mt-4 text-2xl font-semibold tracking-[-0.03em] sm:text-3xl">Explain your program</h1>
    <p class="mt-2 max-w-[65ch] text-muted">
      Your program has passed. Do you know why? These questions come from its own runs in the
      simulator. Your answers are not stored, and earn no points.
    </p>
    <ProgramQuestions questions={questions} submission={submission} />
    <div class="mt-8 flex flex-wrap justify-end gap-3">
      <ButtonLink href={url.pathname} kind="secondary">New questions</ButtonLink>
      <ButtonLink href={`/exercises/${slug}`}>Back to the exercise</ButtonLink>
    </div>
  </Page>
));
