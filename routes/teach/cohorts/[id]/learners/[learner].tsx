import { type Context, HttpError, page } from "fresh";
import { findManagedLearner } from "@/server/accounts/find_managed_learner.ts";
import { HintsSeen } from "@/components/HintsSeen.tsx";
import { Page } from "@/components/Page.tsx";
import { CohortHeader } from "@/server/classes/CohortHeader.tsx";
import { CheckoffHistory } from "@/server/classes/checkoffs/CheckoffHistory.tsx";
import { listCheckoffs } from "@/server/classes/checkoffs/checkoffs.ts";
import type { StoredCohort } from "@/server/classes/cohorts.ts";
import { ButtonLink } from "@/components/Button.tsx";
import { listEverybody } from "@/server/classes/grades/matching_people.ts";
import { actionUrl, learnerUrl, type PeopleAction } from "@/server/classes/actions/action_url.ts";
import { ActionResult } from "@/server/classes/actions/ActionResult.tsx";
import { ExtensionList } from "@/server/classes/due_times/ExtensionList.tsx";
import { readSchedule } from "@/server/classes/due_times/schedule.ts";
import { AttemptTimeline } from "@/server/classes/grades/AttemptTimeline.tsx";
import { SCORE_MAX } from "@/server/classes/grades/score_max.ts";
import { readLearnerMistakes } from "@/server/classes/mistakes/class_mistakes.ts";
import { formatInTimeZone } from "@/server/classes/due_times/zoned_time.ts";
import { readSolutionOpenings } from "@/server/classes/grades/solution_openings.ts";
import { whyWithheld } from "@/server/classes/studying_staff.ts";
import { listExtensions } from "@/server/classes/due_times/learner_due_time.ts";
import { isMember } from "@/server/classes/roster/members.ts";
import { findLearner } from "@/server/learners/learners.ts";
import { listManualGrades } from "@/server/classes/grades/manual_grades.ts";
import {
  listStandingsOfLearner,
  listSubmissionTimeline,
} from "@/server/classes/grades/timeline.ts";
import { listOpenedHints } from "@/server/exercises/hints.ts";
import { isAtLeast, siteRoleOf } from "@/server/roles.ts";
import { listOpenedMistakeHints } from "@/server/submissions/mistakes/mistake_hints.ts";
import {
  actorIdOf,
  type CohortExerciseEntry,
  createFieldReader,
  listCohortExerciseEntries,
  loadCohort,
} from "@/server/classes/load_cohort.ts";
import type { State } from "@/server/site/state.ts";
import { define } from "@/server/site/define.ts";
import {
  ExerciseTabs,
  type GradeDraft,
  LearnerDueTime,
  ManualGrades,
  readGradeForm,
} from "@/server/classes/grades/LearnerPage.tsx";
import { listUncountedSubmissions } from "@/server/classes/grades/uncounted_submissions.ts";
import { listUnsubmittedDrafts } from "@/server/classes/grades/unsubmitted_drafts.ts";
import { findHelpGroups } from "@/server/classes/needs_help/find_help_needs.ts";
import { describeHelpReason, groupOf } from "@/server/classes/needs_help/help_rule.ts";
import { findRosterName } from "@/server/people/roster_names.ts";
import { saveGradeForm } from "@/server/classes/grades/save_grade_form.ts";
import { readSeenValues } from "@/server/forms/posted_form.ts";

const PAGE_SIZE = 20;

export const handler = define.handlers({
  async GET(ctx) {
    return page(await loadLearnerPage(ctx, await loadCohort(ctx)));
  },

  async POST(ctx) {
    const cohort = await loadCohort(ctx);
    const readField = await createFieldReader(ctx.req);
    const { db } = ctx.state.services;
    const slug = readField("exercise");
    const exercises = await listCohortExerciseEntries(ctx, cohort.id);
    if (!exercises.some((exercise) => exercise.slug === slug)) {
      throw new HttpError(404, "This class does not include that exercise.");
    }
    const { learner } = await loadLearnerPage(ctx, cohort);
    const gradedExercise = { cohortId: cohort.id, learnerId: learner.id, slug };
    const grade = readField("deed") === "withdraw" ? undefined : readGradeForm(readField);
    if (grade !== undefined && "error" in grade) {
      const draft = { ...grade, seen: readSeenValues(readField) };
      return page(await loadLearnerPage(ctx, cohort, draft, slug), { status: 422 });
    }
    const pageUrl = learnerUrl(cohort.id, learner.id, slug);
    await saveGradeForm(db, gradedExercise, { grade, readField, pageUrl, actorId: actorIdOf(ctx) });
    return ctx.redirect(pageUrl, 303);
  },
});

async function loadLearnerPage(
  ctx: Context<State>,
  cohort: StoredCohort,
  draft?: GradeDraft,
  requestedSlug = ctx.url.searchParams.get("exercise"),
) {
  const { db } = ctx.state.services;
  const learner = await findLearner(db, ctx.params.learner);
  if (learner === undefined || !await isMember(db, cohort.id, learner.id)) {
    throw new HttpError(404, "This person is not a member of this class.");
  }
  const [exercises, standings] = await Promise.all([
    listCohortExerciseEntries(ctx, cohort.id),
    listStandingsOfLearner(db, cohort.id, learner.id),
  ]);
  const { searchParams } = ctx.url;
  const schedule = await readSchedule(db, cohort.id, [learner.id]);
  const slugs = exercises.map(({ slug }) => slug);
  const drafts = await listUnsubmittedDrafts(db, cohort.id, { schedule, slugs });
  const drafted = drafts.map(({ slug, changedAt }) => ({ slug, last_at: changedAt }));
  const chosenExercise = chooseExercise(exercises, [...standings, ...drafted], requestedSlug);
  const slug = chosenExercise?.slug ?? "";
  // Read one more attempt than the page shows. The oldest one shown is compared with it, and the
  // page links to older ones if it exists.
  const [hints, attempts, overrides, checkoffs, extensions] = await Promise.all([
    listOpenedHints(db, learner.id, slug),
    listSubmissionTimeline(db, {
      learnerId: learner.id,
      slug,
      limit: PAGE_SIZE + 1,
      before: searchParams.get("before") ?? undefined,
    }),
    listManualGrades(db, { cohortId: cohort.id, learnerId: learner.id, slug }),
    listCheckoffs(db, { cohort_id: cohort.id, learner_id: learner.id, slug }),
    listExtensions(db, { cohortId: cohort.id, learnerId: learner.id }),
  ]);
  const uncounted = (await listUncountedSubmissions(db, learner.id, slug))
    .filter(({ cohortId }) => cohortId === cohort.id);
  const { stuck, behind } = await findHelpGroups(db, cohort.id, {
    slugs: [slug],
    learnerId: learner.id,
  });
  return {
    mayManage: await findManagedLearner(ctx, learner.id) !== undefined,
    cohort,
    learner: { ...learner, name: await findRosterName(db, learner.id, cohort.id) ?? learner.name },
    helpReason: (stuck.get(learner.id) ?? behind.get(learner.id))?.get(slug),
    // Undefined for a member who has become staff.
    person: (await listEverybody(db, cohort.id)).find(({ id }) => id === learner.id),
    mistake: (await readLearnerMistakes(db, cohort.id, learner.id)).get(slug),
    whyWithheld: await whyWithheld(ctx, { learnerId: learner.id, slug }),
    solutionOpenedAt: (await readSolutionOpenings(db, learner.id))({ cohortId: cohort.id, slug }),
    schedule,
    workingSlugs: drafts.map(({ slug }) => slug),
    draftChangedAt: drafts.find((each) => each.slug === slug)?.changedAt,
    exercises,
    standings,
    chosen: chosenExercise,
    hints,
    mistakeHints: await listOpenedMistakeHints(db, learner.id, slug),
    attempts,
    uncounted,
    overrides,
    checkoffs,
    extensions,
    draft,
  };
}

/**
 * Returns the requested exercise. Default: the one that the learner worked on last, otherwise the
 * cohort's first.
 */
function chooseExercise(
  exercises: readonly CohortExerciseEntry[],
  work: readonly { slug: string; last_at: string | null }[],
  requestedSlug: string | null,
): CohortExerciseEntry | undefined {
  const findExercise = (slug: string | undefined | null) =>
    exercises.find((each) => each.slug === slug);
  const latest = work.filter(({ slug }) => findExercise(slug))
    .toSorted((one, other) => (one.last_at ?? "") < (other.last_at ?? "") ? 1 : -1)[0];
  return findExercise(requestedSlug) ?? findExercise(latest?.slug) ?? exercises[0];
}

type PartProps = Awaited<ReturnType<typeof loadLearnerPage>> & { readonly state: State };

export default define.page<typeof handler>(({ data, state, url }) => {
  const { cohort, learner, exercises, standings, chosen, schedule } = data;
  return (
    <Page title={`${learner.name}: ${cohort.name}`}>
      <CohortHeader
        cohort={cohort}
        title={<bdi>{learner.name}</bdi>}
        currentTab="/people"
        role={state.learner!.role}
      />
      {data.draft === undefined && <ActionResult params={url.searchParams} />}
      <Contact {...data} state={state} />
      <LearnerLinks
        cohort={cohort}
        learner={learner}
        mayExport={isAtLeast(siteRoleOf(state.learner!), "instructor")}
        mayManage={data.mayManage}
      />
      <div class="mt-8 grid gap-x-12 gap-y-10 lg:grid-cols-[18rem_minmax(0,1fr)]">
        <ExerciseTabs
          exercises={exercises}
          standings={standings}
          workingSlugs={data.workingSlugs}
          isExcused={(slug) => schedule.isExcused(learner.id, slug)}
          pageUrl={learnerUrl(cohort.id, learner.id)}
          chosenSlug={chosen?.slug}
        />
        {chosen && (
          <div class="min-w-0">
            <h2 class="mb-5 text-2xl font-semibold tracking-tight">{chosen.title}</h2>
            {data.whyWithheld === undefined
              ? <Work {...data} state={state} slug={chosen.slug} />
              : <p class="max-w-[70ch] text-muted">{data.whyWithheld}</p>}
          </div>
        )}
      </div>
    </Page>
  );
});

/** The learner's work on the chosen exercise. */
function Work(props: PartProps & { readonly slug: string }) {
  const { cohort, learner, slug, schedule, attempts, solutionOpenedAt } = props;
  const { timeZone } = schedule;
  const standing = props.standings.find((each) => each.slug === slug);
  return (
    <>
      <HelpNotes {...props} />
      <LearnerDueTime schedule={schedule} learnerId={learner.id} slug={slug} />
      {solutionOpenedAt && standing?.score !== SCORE_MAX && (
        <p class="mb-4 text-[0.9375rem]">
          Opened the solution on{" "}
          {formatInTimeZone(solutionOpenedAt, timeZone)}. Later work does not raise the score, even
          with more time.
        </p>
      )}
      <ManualGrades
        {...props}
        hasAttempts={attempts.length > 0}
        isExcused={schedule.isExcused(learner.id, slug)}
        standing={standing}
        timeZone={timeZone}
        mayGrade={props.state.isInstructor}
      />
      <OwnExtensions {...props} />
      <CheckoffHistory checkoffs={props.checkoffs} timeZone={timeZone} />
      <AttemptTimeline
        {...props}
        attemptsShownMax={PAGE_SIZE}
        dueAt={schedule.dueTimeOf(learner.id, slug)}
        pageUrl={learnerUrl(cohort.id, learner.id, slug)}
        timeZone={timeZone}
      />
      <HintsSeen hints={props.hints} mistakeHints={props.mistakeHints} />
    </>
  );
}

/** The learner's address and section, and what staff can do for them. */
function Contact({ cohort, person, chosen, state }: PartProps) {
  if (person === undefined) return null;
  const address = person.email ?? person.member!.email;
  const params = { [`learner-${person.id}`]: "on", from: person.id, exercise: chosen?.slug ?? "" };
  const renderLink = (action: PeopleAction, label: string) => (
    <ButtonLink kind="secondary" href={actionUrl(cohort.id, action, params)}>{label}</ButtonLink>
  );
  return (
    <div class="mt-6 flex flex-wrap items-center gap-3">
      <p class="flex w-full flex-wrap gap-x-6 gap-y-1 text-[0.9375rem] [overflow-wrap:anywhere]">
        {address === null ? <span class="text-muted">No e-mail address in this class</span> : (
          <a
            href={`mailto:${encodeURIComponent(address).replace("%40", "@")}`}
            class="text-accent underline"
          >
            {address}
          </a>
        )}
        {person.studentNumber && <span>Student number: {person.studentNumber}</span>}
        {person.section && <span>Section: {person.section}</span>}
      </p>
      {renderLink("write", "Write a message")}
      {renderLink("extend", "Give more time")}
      {state.isInstructor && renderLink("excuse", "Excuse")}
      {state.isInstructor && renderLink("section", "Set section")}
    </div>
  );
}

function HelpNotes({ helpReason, mistake, draftChangedAt }: PartProps) {
  return (
    <>
      {helpReason && (
        <p class="mb-3 font-medium text-warn">
          {groupOf(helpReason) === "stuck" ? "Needs help: " : "Behind: "}
          {describeHelpReason(helpReason, draftChangedAt !== undefined)}
        </p>
      )}
      {mistake && (
        <p class="mb-3 max-w-[70ch]">
          {mistake.stage && <span class="block font-medium">{mistake.stage}</span>}
          <a href={`/teach/submissions/${mistake.submissionId}`} class="text-accent underline">
            The latest program
          </a>{" "}
          {mistake.predicate}
          {!/[.”]$/.test(mistake.predicate) && "."}
        </p>
      )}
    </>
  );
}

function OwnExtensions(
  { cohort, person, chosen, extensions, schedule, exercises, state }: PartProps,
) {
  if (person === undefined || extensions.length === 0) return null;
  const from = new URLSearchParams({ from: person.id, exercise: chosen?.slug ?? "" });
  return (
    <section class="mt-10">
      <h3 class="text-xl font-semibold tracking-tight">Extensions and excuses in this class</h3>
      <ExtensionList
        rows={extensions.map((extension) => ({ person, extension }))}
        schedule={schedule}
        exercises={exercises}
        rights={state}
        removeUrl={`/teach/cohorts/${cohort.id}/extensions?${from}`}
        showsNames={false}
      />
    </section>
  );
}

/** Links to the learner's record, and to their account for those who may manage it. */
function LearnerLinks({ cohort, learner, mayExport, mayManage }: {
  cohort: StoredCohort;
  learner: { readonly id: string };
  mayExport: boolean;
  mayManage: boolean;
}) {
  return (
    <p class="mt-4 flex flex-wrap gap-x-6 gap-y-1 text-[0.9375rem]">
      {mayExport && (
        <a
          href={`/teach/cohorts/${cohort.id}/learners/${encodeURIComponent(learner.id)}/record`}
          class="text-accent underline decoration-1 underline-offset-4 hover:decoration-2"
        >
          Download record
        </a>
      )}
      {mayManage && (
        <a
          href={`/teach/people/${encodeURIComponent(learner.id)}`}
          class="text-accent underline decoration-1 underline-offset-4 hover:decoration-2"
        >
          Cannot sign in? Reset link, tokens and shared links
        </a>
      )}
    </p>
  );
}
