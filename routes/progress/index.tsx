import { page } from "fresh";
import { ButtonLink } from "@/components/Button.tsx";
import { Page } from "@/components/Page.tsx";
import { type Verdict, VerdictLabel } from "@/components/VerdictLabel.tsx";
import {
  type ExerciseProgress,
  formatDuration,
  listExerciseProgress,
} from "@/server/submissions/exercise_progress.ts";
import type { ExerciseEntry } from "@/server/exercises/exercises.ts";
import ChapterProgress from "@/islands/ChapterProgress.tsx";
import { UNITS } from "@/lib/exercise.ts";
import { groupSectionsByPart, listSections } from "@/server/chapter/sections.ts";
import { seesPoints } from "@/server/submissions/sees_points.ts";
import { define } from "@/server/site/define.ts";

export const handler = define.handlers({
  async GET(ctx) {
    const { services, learner } = ctx.state;
    const { db, grading } = services;
    const progress = learner && await listExerciseProgress(db, learner.id);
    const exercises = (await grading.exercises())
      .map((exercise) => ({ exercise, progress: progress?.get(exercise.slug) }))
      .sort((one, other) => one.exercise.order - other.exercise.order);
    const parts = groupSectionsByPart(await listSections()).map((part) => ({
      ...part,
      sections: part.sections.map(({ slug, title, order, questions }) => ({
        slug,
        title,
        order,
        questionKeys: questions.map(({ key }) => key),
      })),
    }));
    const showsPoints = await seesPoints(ctx);
    return page({ exercises, parts, showsPoints }, {
      headers: { "Cache-Control": "private, no-store" },
    });
  },
});

export default define.page<typeof handler>(({ data: { exercises, parts, showsPoints }, state }) => (
  <Page title="Progress" width="max-w-4xl" padding="large">
    <h1 class="text-4xl font-semibold tracking-[-0.03em] sm:text-5xl">Progress</h1>
    <section class="mt-12">
      <h2 class="border-b-2 border-ink pb-3 text-2xl font-semibold tracking-tight">Exercises</h2>
      <p class="mt-3 max-w-[60ch] text-[0.9375rem] text-muted">
        {formatPassedCount(exercises.map(({ progress }) => progress))}{" "}
        Times run from your first saved draft or submission to the one that passed, including
        breaks.
      </p>
      {UNITS.map((unit) => (
        <Unit
          key={unit}
          unit={unit}
          showsPoints={showsPoints}
          rows={exercises.filter(({ exercise }) => exercise.unit === unit)}
        />
      ))}
    </section>
    <section class="mt-16">
      <h2 class="border-b-2 border-ink pb-3 text-2xl font-semibold tracking-tight">The chapter</h2>
      <ChapterProgress parts={parts} />
    </section>
    {state.learner !== undefined && <OwnDataSection isStaff={state.isStaff} />}
  </Page>
));

interface ExerciseRow {
  readonly exercise: ExerciseEntry;
  /** Undefined if the learner has not started the exercise. */
  readonly progress: ExerciseProgress | undefined;
}

function formatPassedCount(allProgress: readonly (ExerciseProgress | undefined)[]): string {
  const passedCount = allProgress.filter((progress) => progress?.state === "passed").length;
  return `${passedCount} of ${allProgress.length} passed.`;
}

function Unit(
  { unit, rows, showsPoints }: { unit: string; rows: readonly ExerciseRow[]; showsPoints: boolean },
) {
  if (rows.length === 0) return null;
  return (
    <>
      <h3 class="mt-8 text-sm font-semibold">{unit}</h3>
      <ol class="mt-2 border-t border-line">
        {rows.map(({ exercise: { slug, title }, progress }) => (
          <li
            key={slug}
            class="flex flex-wrap items-baseline gap-x-6 gap-y-0.5 border-b border-line py-3"
          >
            <a href={`/exercises/${slug}`} class="mr-auto text-lg font-semibold hover:text-accent">
              {title}
            </a>
            <ProgressMark progress={progress} />
            {progress !== undefined && progress.attempts > 0 && (
              <p class="w-full text-sm text-muted">{describeAttempts(progress, showsPoints)}</p>
            )}
          </li>
        ))}
      </ol>
    </>
  );
}

const VERDICT_BY_STATE: Partial<Record<ExerciseProgress["state"], Verdict>> = {
  passed: "passed",
  failed: "failed",
  waiting: "queued",
};

function ProgressMark({ progress }: Pick<ExerciseRow, "progress">) {
  const verdict = VERDICT_BY_STATE[progress?.state ?? "not begun"];
  if (verdict !== undefined) return <VerdictLabel verdict={verdict} />;
  return (
    <span class="text-[0.9375rem] text-muted">
      {progress === undefined ? "Not begun" : "Draft"}
    </span>
  );
}

function describeAttempts(
  { attempts, best, toPassMs }: ExerciseProgress,
  showsPoints: boolean,
): string {
  const parts = [attempts === 1 ? "1 attempt" : `${attempts} attempts`];
  if (showsPoints && best !== null) parts.push(`best score ${best} of 100`);
  if (toPassMs !== null) parts.push(`${formatDuration(toPassMs)} to pass`);
  return parts.join(", ");
}

function OwnDataSection({ isStaff }: { isStaff: boolean }) {
  return (
    <section class="mt-16">
      <h2 class="border-b-2 border-ink pb-3 text-2xl font-semibold tracking-tight">Your data</h2>
      <p class="mt-3 max-w-[60ch] text-[0.9375rem] text-muted">
        All data about you as one JSON file: drafts, submissions with verdicts, classes, names of
        tokens. It does not include what only your browser stores, such as sections read.
      </p>
      <div class="mt-4 flex flex-wrap gap-3">
        <ButtonLink href="/progress/export" kind="secondary">Export</ButtonLink>
        {!isStaff && <ButtonLink href="/progress/delete" kind="secondary">Delete it</ButtonLink>}
      </div>
    </section>
  );
}
