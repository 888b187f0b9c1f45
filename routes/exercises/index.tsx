import { page } from "fresh";
import { Page } from "@/components/Page.tsx";
import { type Verdict, VerdictLabel } from "@/components/VerdictLabel.tsx";
import { AccountReminders, readReminders } from "@/server/accounts/AccountReminders.tsx";
import {
  type Assignment,
  compareAssignments,
  describeAssignment,
  describeUncountedPass,
  listCohortNames,
} from "@/server/classes/assignments.ts";
import { listCheckoffs } from "@/server/classes/checkoffs/checkoffs.ts";
import { listCohortRules } from "@/server/classes/cohort_rules.ts";
import { listUnreadNotifications } from "@/server/notifications/notifications.ts";
import { listActiveManualGrades } from "@/server/classes/grades/manual_grades.ts";
import type { NotificationTable } from "@/server/db/schema.ts";
import type { ExerciseEntry } from "@/server/exercises/exercises.ts";
import { OWN_PROGRAM_QUERY_VALUE } from "@/islands/raft_lab/lab.ts";
import { describeWorkload } from "@/lib/describe_minutes.ts";
import Continue from "@/islands/Continue.tsx";
import { planNextStop } from "@/islands/path/next_stop.ts";
import { isInCore, type Stop } from "@/lib/path.ts";
import { listLearnerStops } from "@/server/path/learner_stops.ts";
import { define } from "@/server/site/define.ts";
import { findBestVerdict } from "@/server/submissions/Attempts.tsx";
import { listUncountedPasses } from "@/server/classes/grades/uncounted_submissions.ts";

export const handler = define.handlers({
  async GET(ctx) {
    const { db, grading } = ctx.state.services;
    const { learner } = ctx.state;
    const entries = await grading.exercises();
    const [unread, grades, allRules, checkoffs] = learner
      ? await Promise.all([
        listUnreadNotifications(db, learner.id),
        listActiveManualGrades(db, learner.id),
        listCohortRules(db, learner.id, entries.map(({ slug }) => slug)),
        listCheckoffs(db, { learner_id: learner.id }),
      ])
      : [[], [], [], []];
    const cohortNames = learner ? await listCohortNames(db, learner.id, allRules) : [];
    const uncountedPasses = allRules.length > 0
      ? await listUncountedPasses(db, learner!.id, allRules.map(({ slug }) => slug))
      : [];
    const stops = await listLearnerStops(ctx.state);
    const entriesOnPath = stops.flatMap((stop) =>
      entries.filter(({ slug }) => stop.id === `exercise/${slug}`).map((entry) => ({
        ...entry,
        stop,
      }))
    );
    const exercises = await Promise.all(entriesOnPath.map(async (exercise) => {
      const attempts = learner ? await grading.attempts(learner.id, exercise.slug) : [];
      // An instructor's grade replaces the results of the grader.
      const bestVerdict = grades.findLast(({ slug }) => slug === exercise.slug)?.state ??
        findBestVerdict(attempts);
      const assignments = allRules.filter(({ slug }) => slug === exercise.slug).map((rule) => {
        const isOfRule = (each: { cohort_id: string; slug: string }): boolean =>
          each.cohort_id === rule.cohortId && each.slug === rule.slug;
        const progress = {
          isPassed: bestVerdict === "passed",
          mark: checkoffs.find(isOfRule)?.mark,
          nowMs: Date.now(),
        };
        const describe = uncountedPasses.some(isOfRule) && !grades.some(isOfRule)
          ? describeUncountedPass
          : describeAssignment;
        return describe(rule, progress);
      });
      return {
        ...exercise,
        sectionTitle: stops.find(({ id }) => id === `section/${exercise.stop.section}`)?.title,
        attempts: attempts.length,
        bestVerdict,
        news: unread.filter(({ slug }) => slug === exercise.slug)
          .map(({ id, kind, text }) => ({ id, kind, text })),
        assignments: assignments.toSorted(compareAssignments),
        namesCohort: cohortNames.length > 1,
      };
    }));
    const reminders = cohortNames.length > 0 ? await readReminders(db, learner!) : undefined;
    return page({ exercises, cohortNames, reminders, next: planNextStop(stops) });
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
  /** One for each of the learner's cohorts that uses the exercise, the most urgent first. */
  readonly assignments: readonly Assignment[];
  /** True if the learner is in several cohorts. */
  readonly namesCohort: boolean;
};

export default define.page<typeof handler>(({ data }) => {
  const { exercises, cohortNames, reminders, next } = data;
  const courseExercises = listCourseExercises(exercises);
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
      <Introduction cohortNames={cohortNames} exercises={exercises} />
      {reminders === undefined
        ? <p class="mt-3 text-[0.9375rem] text-muted">{describeWorkload(exercises)} in all</p>
        : <AccountReminders {...reminders} />}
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

function Introduction({ cohortNames, exercises }: {
  cohortNames: readonly string[];
  exercises: readonly ListedExercise[];
}) {
  return (
    <p class="mt-5 max-w-[52ch] break-words font-serif text-xl leading-relaxed text-muted">
      {cohortNames.length === 0
        ? "Each exercise is one file, in TypeScript or Python. Run the public checks in your " +
          "browser as often as you like. When you submit, hidden tests run your program under " +
          "adversarial schedules."
        : (
          <>
            You are in <bdi class="text-ink">{new Intl.ListFormat("en").format(cohortNames)}</bdi>.
            {exercises.every(isAssignedWithoutTimes) &&
              " All exercises are assigned, and none has a due time."}
            {exercises.every(({ assignments }) => assignments.length === 0) &&
              " No exercises are assigned yet."}
          </>
        )}
    </p>
  );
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
        <p class="text-sm text-muted">{describeWorkload(exercises)}</p>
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
 * Returns the exercises of the learner's cohorts, the most urgent first. Returns none if the
 * cohorts use all exercises, and there is nothing to say about any of them.
 */
function listCourseExercises(exercises: readonly ListedExercise[]): ListedExercise[] {
  if (exercises.every(isAssignedWithoutTimes)) return [];
  return exercises.filter(({ assignments }) => assignments.length > 0)
    .toSorted((one, other) => compareAssignments(one.assignments[0], other.assignments[0]));
}

function isAssignedWithoutTimes({ assignments }: ListedExercise): boolean {
  return assignments.length > 0 &&
    assignments.every(({ dueAt, text }) => dueAt === null && text === "");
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

const CLASS_BY_URGENCY: Partial<Record<Assignment["urgency"], string>> = {
  "come back": "font-semibold text-warn",
  due: "font-semibold",
  overdue: "font-semibold text-warn",
};

function NewMark() {
  return <span class="mr-2 font-semibold text-accent">New</span>;
}

function Exercise({ exercise, id }: { exercise: ListedExercise; id?: string }) {
  const { slug, title, summary, minutes, attempts, bestVerdict, assignments, news } = exercise;
  const { stop, sectionTitle } = exercise;
  // A new due time and a request to come back have their line among the assignments.
  const asksToComeBack = assignments.some(({ urgency }) => urgency === "come back");
  const otherNews = news.filter(({ kind }) =>
    kind !== "due" && !(kind === "checkoff" && asksToComeBack)
  );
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
        {otherNews.map(({ id, text }) => (
          <p key={id} class="col-start-1 mt-1.5 break-words text-sm font-medium">
            <NewMark />
            {text}
          </p>
        ))}
        {assignments.filter(({ text }) => text !== "").map((
          { cohortId, cohortName, urgency, text },
        ) => (
          <p
            key={cohortId}
            class={`col-start-1 mt-1.5 break-words text-sm ${
              CLASS_BY_URGENCY[urgency] ?? "text-muted"
            }`}
          >
            {otherNews.length < news.length && <NewMark />}
            {exercise.namesCohort ? `${cohortName}: ${text}` : text}
          </p>
        ))}
      </a>
    </li>
  );
}
