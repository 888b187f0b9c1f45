import { HttpError, page } from "fresh";
import { Breadcrumbs } from "@/components/Breadcrumbs.tsx";
import { ButtonLink } from "@/components/Button.tsx";
import { Page } from "@/components/Page.tsx";
import Continue from "@/islands/Continue.tsx";
import ProgramQuiz from "@/islands/ProgramQuiz.tsx";
import { planNextStop } from "@/lib/next_stop.ts";
import { hasQuestions, QUESTION_COUNTS } from "@/server/exercises/program_question.ts";
import { listLearnerStops } from "@/server/path/learner_stops.ts";
import { askerOf } from "@/server/submissions/grader/replay_queue.ts";
import { define } from "@/server/site/define.ts";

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
    const nextStop = planNextStop(await listLearnerStops(ctx.state), `exercise/${slug}`);
    const data = { slug, title: exercise.title, submission, questions, nextStop };
    return page(data, { headers: { "Cache-Control": "no-store" } });
  },
});

export default define.page<typeof handler>((
  { data: { slug, title, submission, questions, nextStop }, url },
) => (
  <Page title={`Explain your program: ${title}`}>
    <Breadcrumbs
      trail={[
        { href: "/exercises", label: "Exercises" },
        { href: `/exercises/${slug}`, label: title },
      ]}
    />
    <h1 class="mt-4 text-2xl font-semibold tracking-[-0.03em] sm:text-3xl">Explain your program</h1>
    <p class="mt-2 text-muted">
      {questions.length > 0
        ? "Your program passed. What would one slip do to it? Your answers aren't stored."
        : "We have no good question about your program this time. That doesn't mean anything is wrong with it."}
    </p>
    {questions.length > 0
      ? (
        <ProgramQuiz
          questions={questions}
          source={submission.source}
          language={submission.language}
        />
      )
      : (
        <p class="mt-4 max-w-[65ch]">
          A question needs a short run in which several small slips would show in different ways,
          and we found none. To test yourself another way,{" "}
          <a href={`/find#${slug}`} class="underline underline-offset-4">
            find the mistake in someone else's program
          </a>.
        </p>
      )}
    <div class="mt-8 flex flex-wrap items-center gap-3">
      <Continue after={`exercise/${slug}`} rendered={nextStop} />
      <ButtonLink href={url.pathname} kind="secondary">
        {questions.length > 0 ? "New questions" : "Try other runs"}
      </ButtonLink>
      <ButtonLink href={`/exercises/${slug}`} kind="secondary">Back to the exercise</ButtonLink>
    </div>
  </Page>
));
