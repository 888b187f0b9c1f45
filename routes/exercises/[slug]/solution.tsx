import { type Context, HttpError, page } from "fresh";
import { Breadcrumbs } from "@/components/Breadcrumbs.tsx";
import { Button } from "@/components/Button.tsx";
import { LineDiff } from "@/components/LineDiff.tsx";
import { Page } from "@/components/Page.tsx";
import { SourceCode } from "@/components/SourceCode.tsx";
import { ROOT } from "@/files/root.ts";
import type { Attempt, Submission } from "@/server/submissions/grading_service.ts";
import {
  type ExerciseSolutions,
  readSolutions,
} from "@/server/submissions/solutions/read_solutions.ts";
import { readVisitorSolutionAccess } from "@/server/submissions/solutions/solution_access.ts";
import { ConfirmOpening } from "@/server/submissions/solutions/ConfirmOpening.tsx";
import { storeSolutionOpening } from "@/server/classes/grades/solution_openings.ts";
import { getLanguage, type LanguageName } from "@/languages/languages.ts";
import { listAllowedLanguages } from "@/server/classes/cohort_rules.ts";
import { listLanguagesOf } from "@/server/exercises/language_files.ts";
import { assertLanguageOffered, readLanguage } from "@/server/submissions/read_language.ts";
import type { State } from "@/server/site/state.ts";
import ProgramButtons from "@/islands/ProgramButtons.tsx";
import { define } from "@/server/site/define.ts";
import { chooseDisplayedVerdict } from "@/server/submissions/Attempts.tsx";

export const handler = define.handlers({
  /**
   * Shows the solution to learners who may see it. No other page contains it, and no script does.
   * `?attempt=ID` selects the attempt to compare with it, and `?language=` the language.
   */
  async GET(ctx) {
    const { grading } = ctx.state.services;
    const { slug, title, cost } = await loadOpenExercise(ctx);
    const headers = { "Cache-Control": "no-store" };
    if (cost !== undefined) {
      return ctx.render(<ConfirmOpening slug={slug} title={title} {...cost} />, { headers });
    }
    const { learner } = ctx.state;
    const attempts = learner === undefined ? [] : await grading.attempts(learner.id, slug);
    const chosenId = ctx.url.searchParams.get("attempt");
    const chosenAttempt = attempts.find(({ id }) => id === chosenId);
    const offered = await listLanguagesOf(ROOT, slug);
    const language = await chooseLanguage(ctx, offered, chosenAttempt ?? attempts[0]);
    const solutions = await readSolutions(slug, getLanguage(language));
    if (solutions === undefined) throw new HttpError(404, "There is no such exercise.");
    const comparedAttempt = [chosenAttempt, ...attempts].find((each) =>
      each?.language === language
    );
    const ownSubmission = comparedAttempt && await grading.submission(comparedAttempt.id);
    const data = { slug, title, language, offered, solutions, attempts, ownSubmission };
    return page(data, { headers });
  },

  /** Opens the solution for a learner who has read the warning. */
  async POST(ctx) {
    const { learner, services: { db } } = ctx.state;
    const { slug, cost } = await loadOpenExercise(ctx);
    if (cost !== undefined) await storeSolutionOpening(db, learner!.id, slug);
    return ctx.redirect(`/exercises/${slug}/solution${ctx.url.search}`, 303);
  },
});

/** @throws HttpError if there is no such exercise, or its solution is closed. */
async function loadOpenExercise({ params: { slug }, state }: Context<State>) {
  const exercise = await state.services.grading.exercise(slug);
  if (exercise === undefined) throw new HttpError(404, "There is no such exercise.");
  const access = await readVisitorSolutionAccess(state, slug);
  if (!access.isOpen) throw new HttpError(403, `The solution is closed. ${access.reason}`);
  return { slug, title: exercise.title, cost: access.cost };
}

/**
 * Returns the language in the URL. Default: that of the learner's attempt, or else the first that
 * their class allows.
 */
async function chooseLanguage(
  { url, params: { slug }, state: { learner, services } }: Context<State>,
  offered: readonly LanguageName[],
  attempt: Attempt | undefined,
): Promise<LanguageName> {
  const requested = readLanguage(url.searchParams.get("language"));
  if (requested !== undefined) {
    assertLanguageOffered(requested, offered);
    return requested;
  }
  if (attempt !== undefined && offered.includes(attempt.language)) return attempt.language;
  return (await listAllowedLanguages(services.db, { learnerId: learner?.id, slug, offered }))[0];
}

export default define.page<typeof handler>(({ data }) => {
  const { slug, title, language, offered, solutions, attempts, ownSubmission } = data;
  const { solution, variants } = solutions;
  return (
    <Page title={`Solution: ${title}`} width="max-w-4xl">
      <Breadcrumbs
        trail={[
          { href: "/exercises", label: "Exercises" },
          { href: `/exercises/${slug}`, label: title },
        ]}
      />
      <h1 class="mt-6 text-4xl font-semibold tracking-[-0.03em]">{title}: a solution</h1>
      <p class="mt-4 max-w-[56ch] font-serif text-lg leading-relaxed text-muted">
        One correct solution, and {variants.length}{" "}
        unusual ones that are correct too. Please do not share them with learners who are still
        working on it.{" "}
        <a href={`/find#${slug}`} class="underline underline-offset-4 hover:text-accent">
          Find the mistakes
        </a>{" "}
        in other versions of this program.
      </p>
      <section class="mt-10">
        <div class="mb-4 flex flex-wrap items-baseline justify-between gap-x-6 gap-y-1">
          <h2 class="text-2xl font-semibold tracking-tight">Our solution</h2>
          {offered.filter((name) => name !== language).map((name) => (
            <a
              key={name}
              href={`?language=${name}`}
              class="font-medium text-accent hover:underline"
            >
              {`Read it in ${getLanguage(name).title}`}
            </a>
          ))}
        </div>
        <ProgramButtons source={solution.source} slug={slug} language={language} />
        <SourceCode source={solution.source} label="The solution" />
      </section>
      {ownSubmission !== undefined && (
        <AttemptDiff ownSubmission={ownSubmission} attempts={attempts} solution={solution} />
      )}
      <section class="mt-14">
        <h2 class="mb-4 text-2xl font-semibold tracking-tight">Also correct</h2>
        {variants.map(({ name, source }) => (
          <details key={name} class="mb-3 rounded-xl border border-line bg-panel">
            <summary class="px-5 py-3.5 font-medium hover:text-accent">{name}</summary>
            <div class="px-3 pb-3 sm:px-5 sm:pb-5">
              <ProgramButtons source={source} slug={slug} language={language} />
              <SourceCode source={source} label={name} />
            </div>
          </details>
        ))}
      </section>
    </Page>
  );
});

interface AttemptDiffProps {
  readonly ownSubmission: Submission;
  /** Newest first. */
  readonly attempts: readonly Attempt[];
  readonly solution: ExerciseSolutions["solution"];
}

/** Shows how the solution differs from one of the learner's attempts. */
function AttemptDiff({ ownSubmission, attempts, solution }: AttemptDiffProps) {
  return (
    <section id="yours" class="mt-14 scroll-mt-20">
      <h2 class="mb-4 text-2xl font-semibold tracking-tight">Your program and ours</h2>
      {attempts.filter(({ language }) => language === ownSubmission.language).length > 1 && (
        <form action="#yours" class="mb-4 flex flex-wrap items-center gap-3">
          <label for="attempt" class="text-sm font-semibold">From</label>
          <select
            id="attempt"
            name="attempt"
            class="min-h-[2.5rem] min-w-0 max-w-full rounded-md border border-muted bg-panel px-2 text-[0.9375rem] text-ink"
          >
            {attempts.map((attempt, index) =>
              attempt.language === ownSubmission.language && (
                <option
                  key={attempt.id}
                  value={attempt.id}
                  selected={attempt.id === ownSubmission.id}
                >
                  attempt {attempts.length - index}, {chooseDisplayedVerdict(attempt)}
                </option>
              )
            )}
          </select>
          <Button kind="secondary">Compare</Button>
        </form>
      )}
      <LineDiff
        before={ownSubmission.source}
        after={solution.source}
        label="From your program to the solution"
      />
    </section>
  );
}
