import { page } from "fresh";
import { Page } from "@/components/Page.tsx";
import { type Verdict, VerdictLabel } from "@/components/VerdictLabel.tsx";
import { listCohortRules } from "@/server/classes/cohort_rules.ts";
import { listUnreadNotifications } from "@/server/notifications/notifications.ts";
import { listActiveManualGrades } from "@/server/classes/grades/manual_grades.ts";
import type { NotificationTable } from "@/server/db/schema.ts";
import type { ExerciseEntry } from "@/server/exercises/exercises.ts";
import { OWN_PROGRAM_QUERY_VALUE } from "@/islands/raft_lab/lab.ts";
import { isLate } from "@/server/classes/due_times/due_time.ts";
import { describeMinutes } from "@/lib/describe_minutes.ts";
import Continue from "@/islands/Continue.tsx";
import { planNextStop } from "@/islands/path/next_stop.ts";
import { isInCore, type Stop, sumMinutes } from "@/lib/path.ts";
import { listLearnerStops } from "@/server/path/learner_stops.ts";
import { formatInTimeZone } from "@/server/classes/due_times/zoned_time.ts";
import { define } from "@/server/site/define.ts";
import { findBestVerdict } from "@/server/submissions/Attempts.tsx";

export const handler = define.handlers({
  async GET(ctx) {
    const { db, grading } = ctx.state.services;
    const { learner } = ctx.state;
    const entries = await grading.exercises();
    const [unread, grades, allRules] = learner
      ? await Promise.all([
        listUnreadNotifications(db, learner.id),
        listActiveManualGrades(db, learner.id),
        listCohortRules(db, learner.id, entries.map(({ slug }) => slug)),
      ])
      : [[], [], []];
    const stops = await listLearnerStops(ctx.state);
    const entriesOnPath = stops.flatMap((stop) =>
      entries.filter(({ slug }) => stop.id === `exercise/${slug}`).map((entry) => ({
        ...entry,
        stop,
      }))
    );
    const exercises = await Promise.all(entriesOnPath.map(async (exercise) => {
      const attempts = learner ? await grading.attempts(learner.id, exercise.slug) : [];
      const rules = allRules.filter(({ slug }) => slug === exercise.slug);
      return {
        ...exercise,
        sectionTitle: stops.find(({ id }) => id === `section/${exercise.stop.section}`)?.title,
        attempts: attempts.length,
        // An instructor's grade replaces the results of the grader.
        bestVerdict: grades.findLast(({ slug }) => slug === exercise.slug)?.state ??
          findBestVerdict(attempts),
        news: unread.filter(({ slug }) => slug === exercise.slug)
          .map(({ id, kind, text }) => ({ id, kind, text })),
        isInCourse: rules.length > 0,
        dueAt: rules.map(({ dueAt }) => dueAt).filter((dueAt) => dueAt !== null).toSorted()[0],
        dueTexts: rules.flatMap(({ cohortId, cohortName, dueAt, timeZone }) =>
          dueAt === null
            ? []
            : [{ cohortId, text: `Due ${formatInTimeZone(dueAt, timeZone)}, ${cohortName}` }]
        ),
      };
    }));
    return page({ exercises, next: planNextStop(stops) });
  },
});

type ListedExercise = ExerciseEntry & {
  readonly stop: Stop;
  /** Title of the section that it follows on the path. */
  readonly sectionTitle: string | undefined;
  readonly attempts: number;
  /** The verdict of an instructor's grade, otherwise the best verdict of all attempts. */
  readonly bestVerdict: Verdict | undefined;
  /** Unread notifications about the exercise. */
  readonly news: readonly Pick<NotificationTable, "id" | "kind" | "text">[];
  /** True if a cohort of the learner uses the exercise. */
  readonly isInCourse: boolean;
  /** Earliest of the learner's due times, if there is one. */
  readonly dueAt: string | undefined;
  /** Describes the due time in each cohort. */
  readonly dueTexts: readonly { readonly cohortId: string; readonly text: string }[];
};

export default define.page<typeof handler>(({ data: { exercises, next } }) => {
  const courseExercises = listCourseExercises(exercises, Date.now());
  const otherExercises = exercises.filter((exercise) => !courseExercises.includes(exercise));
  const core = otherExercises.filter(({ stop }) => isInCore(stop));
  const deeper = otherExercises.filter(({ stop }) => !isInCore(stop));
  // Other pages link to `/exercises#judge-it`, which is the first exercise of that kind.
  const firstJudgeIt = [...courseExercises, ...core, ...deeper].find(({ unit }) =>
    unit === "Judge it"
  );
  return (
    <Page
      title="Exercises"
      about="Write clocks, replicated data types and Raft in TypeScript or Python, in your browser. Hidden tests run your program under adversarial schedules, and show the shortest run that breaks it."
      width="max-w-4xl"
      padding="large"
    >
      <h1 class="text-4xl font-semibold tracking-[-0.03em] sm:text-5xl">Exercises</h1>
      <p class="mt-5 max-w-[52ch] font-serif text-xl leading-relaxed text-muted">
        Each exercise is one file, in TypeScript or Python. Run the public checks in your browser as
        often as you like. When you submit, hidden tests run your program under adversarial
        schedules.
      </p>
      <p class="mt-3 text-[0.9375rem] text-muted">{describeTotal(exercises)} in all</p>
      <Group title="Your course" exercises={courseExercises} firstJudgeIt={firstJudgeIt} />
      <p class="mt-8">
        <Continue rendered={next} />
      </p>
      <Group title="The core" exercises={core} firstJudgeIt={firstJudgeIt} />
      <PracticeLinks />
      <Group title="Go deeper" exercises={deeper} firstJudgeIt={firstJudgeIt} />
      <p class="mt-8">
        <a
          href={`/lab?program=${OWN_PROGRAM_QUERY_VALUE}`}
          class="underline decoration-line underline-offset-4 hover:text-accent"
        >
          Watch your program in the Raft lab
        </a>
      </p>
    </Page>
  );
});

function describeTotal(exercises: readonly ListedExercise[]): string {
  const time = describeMinutes(sumMinutes(exercises.map(({ stop }) => stop)));
  return `${exercises.length} ${exercises.length === 1 ? "exercise" : "exercises"}, ${time}`;
}

function Group({ title, exercises, firstJudgeIt }: {
  title: string;
  exercises: readonly ListedExercise[];
  firstJudgeIt: ListedExercise | undefined;
}) {
  if (exercises.length === 0) return null;
  return (
    <section class="mt-14">
      <div class="flex flex-wrap items-baseline justify-between gap-x-6 border-b-2 border-ink pb-3">
        <h2 class="text-2xl font-semibold tracking-tight">{title}</h2>
        <p class="text-sm text-muted">{describeTotal(exercises)}</p>
      </div>
      <ol>
        {exercises.map((exercise) => (
          <Exercise
            key={exercise.slug}
            exercise={exercise}
            id={exercise === firstJudgeIt ? "judge-it" : undefined}
          />
        ))}
      </ol>
    </section>
  );
}

/**
 * Returns the exercises of the learner's cohorts: first those to do next, by due time, and last
 * those that the learner has passed. Returns none if the cohorts use all exercises without a due
 * time.
 */
function listCourseExercises(
  exercises: readonly ListedExercise[],
  nowMs: number,
): ListedExercise[] {
  const courseExercises = exercises.filter(({ isInCourse }) => isInCourse);
  if (
    courseExercises.length === exercises.length &&
    courseExercises.every(({ dueAt }) => dueAt === undefined)
  ) {
    return [];
  }
  const rankOf = ({ bestVerdict, dueAt }: ListedExercise) => {
    if (bestVerdict === "passed") return 3;
    if (dueAt === undefined) return 2;
    return isLate(nowMs, dueAt) ? 1 : 0;
  };
  return courseExercises.toSorted((one, other) =>
    rankOf(one) - rankOf(other) || (one.dueAt ?? "").localeCompare(other.dueAt ?? "")
  );
}

/** Links to other kinds of practice. */
const PRACTICE_LINKS = [
  { href: "/find", title: "Find it", about: "Read a program, and mark the line with the mistake." },
  { href: "/break", title: "Break it", about: "Crash servers and cut links until a Raft fails." },
  { href: "#judge-it", title: "Judge it", about: "Write the test that catches wrong programs." },
];

function PracticeLinks() {
  return (
    <section aria-label="More practice" class="mt-10 grid gap-4 sm:grid-cols-3">
      {PRACTICE_LINKS.map(({ href, title, about }) => (
        <a
          key={href}
          href={href}
          class="group rounded-xl border border-line bg-panel px-5 py-4 hover:border-muted"
        >
          <h2 class="text-lg font-semibold tracking-tight group-hover:text-accent">{title}</h2>
          <p class="mt-1 text-[0.9375rem] text-muted">{about}</p>
        </a>
      ))}
    </section>
  );
}

function NewMark() {
  return <span class="mr-2 font-semibold text-accent">New</span>;
}

function Exercise({ exercise, id }: { exercise: ListedExercise; id?: string }) {
  const { slug, title, summary, minutes, attempts, bestVerdict, dueTexts, news } = exercise;
  const { stop, sectionTitle } = exercise;
  return (
    <li id={id} class="border-b border-line">
      <a
        href={`/exercises/${slug}`}
        class="group grid gap-x-8 py-6 sm:grid-cols-[1fr_auto]"
      >
        <p class="mb-1 text-sm text-muted sm:col-span-2">
          <span class="font-semibold text-accent">{stop.label}</span>
          {sectionTitle !== undefined && ` after “${sectionTitle}”`}
        </p>
        <h3 class="text-xl font-semibold tracking-tight group-hover:text-accent">
          {title}
        </h3>
        <p class="text-sm text-muted sm:pt-1.5">
          {bestVerdict === undefined ? `${minutes} min` : (
            <>
              <VerdictLabel verdict={bestVerdict} />
              {attempts > 0 && `, ${attempts} ${attempts === 1 ? "attempt" : "attempts"}`}
            </>
          )}
        </p>
        <p class="mt-1.5 max-w-[56ch] font-serif text-[1.0625rem] leading-relaxed text-muted">
          {summary}
        </p>
        {news.filter(({ kind }) => kind !== "due").map(({ id, text }) => (
          <p key={id} class="col-start-1 mt-1.5 break-words text-sm font-medium">
            <NewMark />
            {text}
          </p>
        ))}
        {bestVerdict !== "passed" &&
          dueTexts.map(({ cohortId, text }) => (
            <p key={cohortId} class="col-start-1 mt-1.5 break-words text-sm font-medium">
              {news.some(({ kind }) =>
                kind === "due"
              ) && <NewMark />}
              {text}
            </p>
          ))}
      </a>
    </li>
  );
}
