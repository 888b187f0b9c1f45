import { type Context, HttpError, page } from "fresh";
import { Button } from "@/components/Button.tsx";
import { SelectField } from "@/components/Field.tsx";
import { Page } from "@/components/Page.tsx";
import { Timestamp } from "@/components/Timestamp.tsx";
import { filterCohortsOfInstructor } from "@/server/classes/cohort_instructors.ts";
import { listCohortExercises, listCohorts, type StoredCohort } from "@/server/classes/cohorts.ts";
import {
  listOpenRegrades,
  listRegrades,
  type OpenRegrade,
  type StoredRegrade,
} from "@/server/submissions/regrades/regrades.ts";
import {
  countStaleVerdicts,
  type GraderVersion,
  type RegradableLearners,
  type StaleVerdictCounts,
} from "@/server/submissions/regrades/stale_verdicts.ts";
import { beginRegrade } from "@/server/submissions/regrades/regrade.ts";
import { findRegradableLearners } from "@/server/submissions/regrades/find_visible_regrade.ts";
import { actorIdOf } from "@/server/classes/load_cohort.ts";
import { isOwner } from "@/server/classes/cohort_staff.ts";
import type { State } from "@/server/site/state.ts";
import { enterCohort, WorkHeader } from "@/server/site/WorkHeader.tsx";
import { define } from "@/server/site/define.ts";
import { decodeUtf8, readForm } from "@/server/http/read_body.ts";
import {
  describeRegradeProgress,
  REGRADE_SCOPE_TEXTS,
} from "@/server/submissions/regrades/regrade_texts.ts";
import { countCountableFindings } from "@/server/submissions/regrades/count_findings.ts";
import { formatCount } from "@/lib/format_count.ts";

/** An exercise, with the number of verdicts that an earlier version of its grader has given. */
interface ExerciseRow extends StaleVerdictCounts {
  readonly slug: string;
  readonly title: string;
  /**
   * Number of further verdicts that this user may not regrade, since their learners are also in a
   * cohort of another instructor.
   */
  readonly forbiddenCount: number;
  /** Number of findings of the deep check that a new regrade could count. */
  readonly findingCount: number;
  /** Unfinished regrades of this exercise. They may already include some of these verdicts. */
  readonly openRegrades: readonly (OpenRegrade & { readonly mayOpen: boolean })[];
}

const REGRADES_SHOWN_MAX = 50;
const OUTDATED_SCOPES = ["best", "latest", "all"] as const;

export const handler = define.handlers({
  async GET(ctx) {
    const { db, grading } = ctx.state.services;
    const [exercises, choice] = await Promise.all([grading.exercises(), chooseLearners(ctx)]);
    const titles = new Map(exercises.map(({ slug, title }) => [slug, title]));
    const rows = choice.learners === undefined ? [] : await listRows(ctx, titles, choice.learners);
    const ownIds = isOwner(ctx) ? undefined : choice.cohorts.map(({ id }) => id);
    const cohort = await enterCohort(ctx);
    const cohortIds = cohort === undefined ? ownIds : [cohort.id];
    const regrades = await listRegrades(db, { limit: REGRADES_SHOWN_MAX, cohortIds });
    return page({ ...choice, cohort, rows, titles, regrades });
  },

  async POST(ctx) {
    const { db, grading } = ctx.state.services;
    const form = await readForm(ctx.req);
    const [slug, scope, cohort] = ["slug", "scope", "cohort"].map((name) =>
      decodeUtf8(form.get(name))
    );
    const learners = await findRegradableLearners(db, ctx.state.learner!, cohort || null);
    if (learners === undefined) throw new HttpError(403, NOT_AN_INSTRUCTOR_MESSAGE);
    const currentGrader = (await listGradersFor(ctx, learners)).find((each) => each.slug === slug);
    if (currentGrader === undefined || !Object.hasOwn(REGRADE_SCOPE_TEXTS, scope)) {
      throw new HttpError(400, "Choose an exercise, and which submissions.");
    }
    const id = await beginRegrade(db, {
      grader: currentGrader,
      learners,
      actorId: actorIdOf(ctx),
      scope: scope as StoredRegrade["scope"],
    });
    grading.wake();
    return ctx.redirect(`/teach/regrade/${id}`, 303);
  },
});

const NOT_AN_INSTRUCTOR_MESSAGE =
  "You can only regrade your own classes. Owners can regrade all learners.";

/**
 * Returns the cohorts that the user may regrade, and the selected one. Default: all learners for
 * owners, the first cohort for instructors.
 */
async function chooseLearners(
  ctx: Context<State>,
): Promise<{ cohorts: readonly StoredCohort[]; learners: RegradableLearners | undefined }> {
  const { learner, services: { db } } = ctx.state;
  const allCohorts = await listCohorts(db);
  const cohorts = isOwner(ctx)
    ? allCohorts
    : await filterCohortsOfInstructor(db, allCohorts, learner!.id);
  const requestedCohortId = ctx.url.searchParams.get("cohort") || null;
  if (requestedCohortId !== null && !allCohorts.some(({ id }) => id === requestedCohortId)) {
    throw new HttpError(404, "There is no such class.");
  }
  const cohortId = requestedCohortId ?? (isOwner(ctx) ? null : cohorts[0]?.id ?? null);
  const learners = await findRegradableLearners(db, learner!, cohortId);
  if (learners === undefined && requestedCohortId !== null) {
    throw new HttpError(403, NOT_AN_INSTRUCTOR_MESSAGE);
  }
  return { cohorts, learners };
}

/** Returns the current grader of each exercise of the selected cohort, or of all exercises. */
async function listGradersFor(
  { state }: Context<State>,
  { cohortId }: RegradableLearners,
): Promise<GraderVersion[]> {
  const { db, grading } = state.services;
  const allGraders = grading.currentGraders();
  if (cohortId === null) return [...allGraders];
  const slugs = new Set((await listCohortExercises(db, cohortId)).map(({ slug }) => slug));
  return allGraders.filter(({ slug }) => slugs.has(slug));
}

async function listRows(
  ctx: Context<State>,
  titles: ReadonlyMap<string, string>,
  learners: RegradableLearners,
): Promise<ExerciseRow[]> {
  const { db } = ctx.state.services;
  const graders = await listGradersFor(ctx, learners);
  const counts = await countStaleVerdicts(db, graders, learners);
  const countsOfEverybody = learners.instructorId === null
    ? counts
    : await countStaleVerdicts(db, graders, { ...learners, instructorId: null });
  const openRegrades = (await listOpenRegrades(db)).filter(({ cohort_id }) =>
    learners.cohortId === null || cohort_id === null || cohort_id === learners.cohortId
  ).map((regrade) => ({ ...regrade, mayOpen: isOwner(ctx) || regrade.cohort_id !== null }));
  const findingCounts = new Map<string, number>();
  for (const grader of graders) {
    findingCounts.set(grader.slug, await countCountableFindings(db, grader, learners));
  }
  return [...titles].filter(([slug]) => counts.has(slug)).map(([slug, title]) => ({
    slug,
    title,
    ...counts.get(slug)!,
    forbiddenCount: countsOfEverybody.get(slug)!.submissions - counts.get(slug)!.submissions,
    findingCount: findingCounts.get(slug)!,
    openRegrades: openRegrades.filter((regrade) => regrade.slug === slug),
  }));
}

export default define.page<typeof handler>(({ data, state }) => {
  const { rows, titles, cohorts, learners, regrades } = data;
  return (
    <Page title="Regrade">
      <WorkHeader cohort={data.cohort} title="Regrade" path="/teach/regrade" state={state} />
      <p class="mt-4 max-w-[64ch] font-serif text-lg leading-relaxed text-muted">
        Each verdict belongs to a version of the grader and the engine. When they change, start a
        dry run here. It changes nothing: you compare both verdicts, and then choose which changes
        to apply.
      </p>
      <section class="mt-12">
        <h2 class="text-2xl font-semibold tracking-tight">Outdated verdicts</h2>
        {learners === undefined
          ? (
            <p class="mt-3 max-w-[64ch] text-[0.9375rem] text-muted">
              You are not an instructor of any class, so you cannot regrade. An instructor or an
              owner can add you in a class's settings.
            </p>
          )
          : (
            <>
              {!data.cohort && <CohortChoice cohorts={cohorts} learners={learners} />}
              <OutdatedVerdicts rows={rows} learners={learners} />
            </>
          )}
      </section>
      {learners !== undefined && <Findings rows={rows} cohortId={learners.cohortId} />}
      <section class="mt-14">
        <h2 class="text-2xl font-semibold tracking-tight">Dry runs and regrades</h2>
        {regrades.length === 0
          ? <p class="mt-3 text-[0.9375rem] text-muted">None yet.</p>
          : <Regrades regrades={regrades} titles={titles} />}
      </section>
    </Page>
  );
});

/** Select box for the cohort to regrade. Hidden if there is no choice. */
function CohortChoice(
  { cohorts, learners }: { cohorts: readonly StoredCohort[]; learners: RegradableLearners },
) {
  const offersEverybody = learners.instructorId === null;
  if (cohorts.length + Number(offersEverybody) < 2) {
    return <p class="mt-2 text-[0.9375rem] text-muted">{cohorts[0]?.name ?? "Everybody"}</p>;
  }
  return (
    <form method="get" class="mt-5 flex max-w-xl items-end gap-3" aria-label="Learners">
      <div class="min-w-0 flex-1">
        <SelectField label="Class" name="cohort">
          {offersEverybody && <option value="">Everybody</option>}
          {cohorts.map(({ id, name, archived_at }) => (
            <option key={id} value={id} selected={id === learners.cohortId}>
              {archived_at === null ? name : `${name} (archived)`}
            </option>
          ))}
        </SelectField>
      </div>
      <Button kind="secondary">Show</Button>
    </form>
  );
}

function OutdatedVerdicts(
  { rows, learners }: { rows: readonly ExerciseRow[]; learners: RegradableLearners },
) {
  const outdatedRows = rows.filter(({ submissions, forbiddenCount }) =>
    submissions + forbiddenCount > 0
  );
  const upToDateRows = rows.filter((row) => !outdatedRows.includes(row));
  return outdatedRows.length === 0
    ? (
      <p class="mt-5 text-[0.9375rem] text-muted">
        None: all verdicts are from the current grader and engine.
      </p>
    )
    : (
      <>
        <ul class="mt-5 border-t-2 border-ink">
          {outdatedRows.map((row) => (
            <OutdatedExercise
              key={row.slug}
              row={row}
              cohortId={learners.cohortId}
            />
          ))}
        </ul>
        {upToDateRows.length > 0 && (
          <p class="mt-4 text-sm text-muted">
            Up to date: {upToDateRows.map(({ title }) => title).join(", ")}.
          </p>
        )}
      </>
    );
}

function OutdatedExercise({ row, cohortId }: { row: ExerciseRow; cohortId: string | null }) {
  const { slug, title, all, submissions, learners, kept, forbiddenCount, openRegrades } = row;
  const causes = [
    row.byOtherGrader > 0 && `${row.byOtherGrader} by an earlier grader`,
    row.byOtherEngine > 0 && `${row.byOtherEngine} by an earlier engine`,
    kept > 0 && `${kept} more kept on purpose`,
  ].filter((cause) => cause !== false);
  return (
    <li class="grid items-end gap-x-8 gap-y-4 border-b border-line py-5 md:grid-cols-[1fr_auto]">
      <div>
        <h3 class="text-lg font-semibold">{title}</h3>
        <p class="mt-1 text-[0.9375rem] tabular-nums">
          {`${submissions} of ${all} verdicts, of ${learners} ${
            learners === 1 ? "learner" : "learners"
          }`}
          <span class="block text-sm text-muted">{causes.join(", ")}</span>
          {forbiddenCount > 0 && (
            <span class="block text-sm text-muted">
              {`${forbiddenCount} more belong to learners who also do it in another instructor's class. ` +
                "An owner can regrade them."}
            </span>
          )}
        </p>
        {openRegrades.map(({ id, cohort_id, cohort_name, mayOpen }) => (
          <a
            key={id}
            href={mayOpen ? `/teach/regrade/${id}` : undefined}
            class={`mt-1 block text-sm ${mayOpen ? "text-accent underline" : "text-muted"}`}
          >
            {`A dry run for ${cohort_id === null ? "all learners" : cohort_name} is not finished`}
          </a>
        ))}
      </div>
      {submissions > 0 && (
        <form method="post" class="grid grid-cols-[1fr_auto] items-end gap-3 sm:flex">
          <input type="hidden" name="slug" value={slug} />
          <input type="hidden" name="cohort" value={cohortId ?? ""} />
          <SelectField label="Submissions" name="scope">
            {OUTDATED_SCOPES.map((scope) => (
              <option key={scope} value={scope} selected={scope === "best"}>
                {REGRADE_SCOPE_TEXTS[scope]}
              </option>
            ))}
          </SelectField>
          <Button kind="secondary" aria-label={`Start dry run: ${title}`}>Start dry run</Button>
        </form>
      )}
    </li>
  );
}

function Findings({ rows, cohortId }: { rows: readonly ExerciseRow[]; cohortId: string | null }) {
  const rowsWithFindings = rows.filter(({ findingCount }) => findingCount > 0);
  if (rowsWithFindings.length === 0) return null;
  return (
    <section id="findings" class="mt-14">
      <h2 class="text-2xl font-semibold tracking-tight">{REGRADE_SCOPE_TEXTS.findings}</h2>
      <p class="mt-2 max-w-[64ch] text-[0.9375rem] text-muted">
        These programs passed, but the deep check found a run that breaks them. A dry run shows who
        would lose points if the findings counted.
      </p>
      <ul class="mt-5 border-t-2 border-ink">
        {rowsWithFindings.map(({ slug, title, findingCount }) => (
          <li
            key={slug}
            class="flex flex-wrap items-end justify-between gap-x-8 gap-y-4 border-b border-line py-5"
          >
            <div>
              <h3 class="text-lg font-semibold">{title}</h3>
              <p class="mt-1 text-[0.9375rem] tabular-nums">
                {formatCount(findingCount, "submission")}
              </p>
            </div>
            <form method="post">
              <input type="hidden" name="slug" value={slug} />
              <input type="hidden" name="cohort" value={cohortId ?? ""} />
              <input type="hidden" name="scope" value="findings" />
              <Button kind="secondary" aria-label={`Start dry run of findings: ${title}`}>
                Start dry run
              </Button>
            </form>
          </li>
        ))}
      </ul>
    </section>
  );
}

function Regrades({ regrades, titles }: {
  regrades: readonly StoredRegrade[];
  titles: ReadonlyMap<string, string>;
}) {
  return (
    <table class="mt-5 w-full text-left text-[0.9375rem]">
      <thead class="hidden border-b-2 border-ink text-sm md:table-header-group">
        <tr>
          <th scope="col" class="py-2.5 pr-6 font-semibold">Exercise</th>
          <th scope="col" class="py-2.5 pr-6 font-semibold">Class</th>
          <th scope="col" class="py-2.5 pr-6 font-semibold">Submissions</th>
          <th scope="col" class="py-2.5 pr-6 font-semibold">State</th>
          <th scope="col" class="py-2.5 pr-6 font-semibold">By</th>
          <th scope="col" class="py-2.5 text-right font-semibold">Started</th>
        </tr>
      </thead>
      <tbody class="block border-t-2 border-ink md:table-row-group md:border-0">
        {regrades.map((regrade) => (
          <tr
            key={regrade.id}
            class="grid gap-y-1 border-b border-line py-3.5 hover:bg-sunken md:table-row md:py-0"
          >
            <td class="md:py-3 md:pr-6">
              <a
                href={`/teach/regrade/${regrade.id}`}
                class="font-medium underline decoration-line underline-offset-4 hover:decoration-accent"
              >
                {titles.get(regrade.slug) ?? regrade.slug}
              </a>
            </td>
            <td class="break-words md:py-3 md:pr-6">
              {regrade.cohort_id === null ? "Everybody" : regrade.cohort_name}
            </td>
            <td class="tabular-nums md:py-3 md:pr-6">
              {`${regrade.all}, ${REGRADE_SCOPE_TEXTS[regrade.scope].toLowerCase()}`}
            </td>
            <td class="md:py-3 md:pr-6">{describeRegradeProgress(regrade)}</td>
            <td class="md:py-3 md:pr-6">{regrade.actor_name ?? regrade.created_by}</td>
            <td class="text-muted md:py-3 md:text-right">
              <Timestamp iso={regrade.created_at} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
