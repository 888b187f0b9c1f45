import { type Context, HttpError, page } from "fresh";
import { Button } from "@/components/Button.tsx";
import { ConfirmChange } from "@/components/ConfirmChange.tsx";
import { Page } from "@/components/Page.tsx";
import { ArchiveForm, findLaterChanges } from "@/server/classes/ArchiveForm.tsx";
import { CohortHeader } from "@/server/classes/CohortHeader.tsx";
import { removeCohortInstructor } from "@/server/classes/cohort_instructors.ts";
import {
  archiveCohort,
  changeCohort,
  findCohort,
  type StoredCohort,
} from "@/server/classes/cohorts.ts";
import type { ScoreLoss } from "@/server/classes/grades/lowered_scores.ts";
import { readSectionTimes } from "@/server/classes/sections/sections.ts";
import { isLate } from "@/server/classes/due_times/due_time.ts";
import {
  formatInTimeZone,
  isTimeZone,
  keepClockTime,
} from "@/server/classes/due_times/zoned_time.ts";
import {
  actorIdOf,
  createFieldReader,
  listCohortExerciseEntries,
  loadCohort,
} from "@/server/classes/load_cohort.ts";
import { isStaffOfCohort } from "@/server/classes/roster/staff_members.ts";
import { addStaffMember, removeAssistant } from "@/server/accounts/cohort_assistants.ts";
import { createInvitation, revokeInvitations } from "@/server/classes/staff_invitations.ts";
import type { StaffChange } from "@/server/classes/removed_staff.ts";
import { readCohortStaff, StaffSection } from "@/server/classes/StaffSection.tsx";
import type { State } from "@/server/site/state.ts";
import { define } from "@/server/site/define.ts";
import {
  changeCourseGradebook,
  CourseSection,
  moveCoursesToOtherCohort,
  readCourseChoice,
} from "@/server/lti/CourseSection.tsx";
import { countWaitingScores } from "@/server/lti/gradebook_report.ts";
import {
  type CohortDraft,
  CohortFields,
  listReplacedSettings,
  readCohortForm,
  toCohortValues,
} from "@/server/classes/CohortForm.tsx";
import {
  ConfirmLoweredScores,
  readConsent,
  tryCohortChange,
} from "@/server/classes/grades/LoweredScores.tsx";
import KeepEdits from "@/islands/KeepEdits.tsx";
import type { Database } from "@/server/db/schema.ts";
import type { FieldReader, FormValues } from "@/server/forms/posted_form.ts";
import { saveForm } from "@/server/forms/save_form.ts";
import { SeenField } from "@/server/forms/SeenField.tsx";

export const handler = define.handlers({
  async GET(ctx) {
    const cohort = await loadCohort(ctx);
    const isSaved = ctx.url.searchParams.has("saved");
    const movedTimes = await findMovedTimes(ctx, cohort, ctx.url.searchParams.get("zone"));
    const seen = toCohortValues(cohort);
    const draft = { values: seen, errors: {} };
    return page(await loadSettingsPage(ctx, cohort, { draft, seen, isSaved, movedTimes }));
  },

  async POST(ctx) {
    const cohort = await loadCohort(ctx);
    const { db } = ctx.state.services;
    const readField = await createFieldReader(ctx.req);
    const actorId = actorIdOf(ctx);
    const pageUrl = `/teach/cohorts/${cohort.id}/settings`;
    const toChange = (field: string) => ({
      cohortId: cohort.id,
      learnerId: readField(field),
      actorId,
    });
    let resultQuery = "saved";
    switch (readField("deed")) {
      case "archive":
        await archiveCohort(db, cohort.id, { isArchived: true, actorId });
        break;
      case "unarchive":
        await archiveCohort(db, cohort.id, { isArchived: false, actorId });
        break;
      case "change": {
        const question = await saveSettings(ctx, cohort, readField);
        if (question !== undefined) {
          const isInvalid = question.closingTitles === undefined && question.lowered === undefined;
          const status = isInvalid ? 422 : 200;
          return page(await loadSettingsPage(ctx, cohort, { ...question, isUnsaved: true }), {
            status,
          });
        }
        if ((await loadCohort(ctx)).time_zone !== cohort.time_zone) {
          resultQuery += `&zone=${encodeURIComponent(cohort.time_zone)}`;
        }
        break;
      }
      case "add instructor":
        await addColleague(db, toChange("instructor"));
        break;
      case "remove instructor":
        await removeCohortInstructor(db, toChange("instructor"));
        break;
      case "remove assistant":
        await removeAssistant(db, toChange("assistant"));
        return ctx.redirect(`${pageUrl}#staff`, 303);
      case "invite":
        await createInvitation(db, cohort.id, actorId);
        return ctx.redirect(`${pageUrl}#invitations`, 303);
      case "revoke invitation":
        await revokeInvitations(db, { cohort_id: cohort.id, code: readField("code") }, actorId);
        return ctx.redirect(`${pageUrl}#invitations`, 303);
      case "gradebook":
        await changeCourseGradebook(ctx, cohort.id, readField);
        break;
      case "move course":
        return ctx.redirect(
          await moveCoursesToOtherCohort(ctx, cohort.id, readField),
          303,
        );
      default:
        throw new HttpError(400, "The form is incomplete: reload the page and try again.");
    }
    // Instructors who remove themselves lose access to this page, so redirect them.
    const isLeaving = readField("deed") === "remove instructor" &&
      readField("instructor") === actorId &&
      ctx.state.learner!.role !== "owner";
    return ctx.redirect(isLeaving ? "/teach" : `${pageUrl}?${resultQuery}`, 303);
  },
});

/** Saves the form, or returns what the instructor must correct or confirm first. */
async function saveSettings(
  ctx: Context<State>,
  cohort: StoredCohort,
  readField: FieldReader,
): Promise<PageState | undefined> {
  const exercises = await listCohortExerciseEntries(ctx, cohort.id);
  const pastTimes = [...exercises, ...await readSectionTimes(ctx.state.services.db, cohort.id)]
    .filter(({ due_at }) => due_at !== null && isLate(Date.now(), due_at));
  const closingTitles = exercises.filter(({ slug }) => pastTimes.some((each) => each.slug === slug))
    .map(({ title }) => title);
  const readCohort = async (db: Database) => (await findCohort(db, cohort.id))!;
  const save = async (db: Database, values: FormValues): Promise<PageState | undefined> => {
    const seen = toCohortValues(await readCohort(db));
    const formResult = readCohortForm((name) => values[name]);
    if ("draft" in formResult) return { draft: formResult.draft, seen };
    const { settings } = formResult;
    const shown = { draft: { values: values as CohortDraft["values"], errors: {} }, seen };
    const startsRefusing = settings.lateRule === "refuse" && seen.lateRule !== "refuse";
    if (startsRefusing && closingTitles.length > 0 && readField("confirmed") !== "refuse") {
      return { ...shown, closingTitles };
    }
    const options = { actorId: actorIdOf(ctx), ...readConsent(readField) };
    const lowered = await tryCohortChange(() => changeCohort(db, cohort.id, settings, options));
    return lowered && { ...shown, lowered };
  };
  return await saveForm(ctx.state.services.db, {
    readField,
    pageUrl: `/teach/cohorts/${cohort.id}/settings`,
    savesEditsOnly: true,
    list: async (db) => listReplacedSettings(await readCohort(db), readField),
    save,
  });
}

/** A time of an exercise that has shifted because the cohort changed its time zone. */
interface MovedTime {
  readonly title: string;
  readonly what: "opens" | "is due";
  /** The time as readers see it, in the new time zone. */
  readonly newTimeText: string;
  /** Shift in minutes. Positive: the exercise opens or is due later than before. */
  readonly minutes: number;
}

/**
 * Returns how much opening and due times have shifted since the cohort was in the time zone `from`.
 */
async function findMovedTimes(
  ctx: Context<State>,
  { id, time_zone: to }: StoredCohort,
  from: string | null,
): Promise<MovedTime[]> {
  if (from === null || !isTimeZone(from)) return [];
  const exercises = await listCohortExerciseEntries(ctx, id);
  return exercises.flatMap(({ title, opens_at, due_at }) =>
    ([["opens", opens_at], ["is due", due_at]] as const).flatMap(([what, iso]) => {
      if (iso === null) return [];
      const twice = what === "opens" ? "earlier" : "later";
      const instantBefore = Date.parse(keepClockTime(iso, { from: to, to: from }, twice));
      const minutes = (Date.parse(iso) - instantBefore) / 60_000;
      return [{ title, what, newTimeText: formatInTimeZone(iso, to), minutes }];
    })
  );
}

/** The form's draft, and the result of the last request. */
interface PageState {
  readonly draft: CohortDraft;
  /** The stored settings that the draft is based on. */
  readonly seen: FormValues;
  readonly isSaved?: boolean;
  /** True if the draft is what the instructor has posted. */
  readonly isUnsaved?: boolean;
  readonly movedTimes?: readonly MovedTime[];
  /**
   * Titles of exercises that would stop accepting submissions at once, since their due time has
   * passed.
   */
  readonly closingTitles?: readonly string[];
  /** Scores that the new settings would lower. */
  readonly lowered?: readonly ScoreLoss[];
}

async function loadSettingsPage(ctx: Context<State>, cohort: StoredCohort, shown: PageState) {
  const { db } = ctx.state.services;
  const [staff, exercises, course, waitingScoreCount, later] = await Promise.all([
    readCohortStaff(ctx, cohort.id),
    listCohortExerciseEntries(ctx, cohort.id),
    readCourseChoice(ctx, cohort.id),
    countWaitingScores(db, cohort.id),
    findLaterChanges(db, cohort),
  ]);
  const titles = new Map(exercises.map(({ slug, title }) => [slug, title]));
  return { cohort, staff, titles, course, waitingScoreCount, later, ...shown };
}

async function addColleague(db: Database, change: StaffChange): Promise<void> {
  if (await addStaffMember(db, change)) return;
  // Another instructor may just have added them.
  if (await isStaffOfCohort(db, change.cohortId, change.learnerId)) return;
  throw new HttpError(409, "This person has no staff role. Send them an invitation link instead.");
}

export default define.page<typeof handler>(({ data, state }) => {
  const { cohort, staff, draft, isSaved, movedTimes = [] } = data;
  const { closingTitles, lowered, titles, course } = data;
  const pageUrl = `/teach/cohorts/${cohort.id}/settings`;
  const buttons = { cancelUrl: pageUrl, action: { name: "deed", value: "change" } };
  return (
    <Page title={`Settings: ${cohort.name}`}>
      <CohortHeader
        cohort={cohort}
        currentTab="/settings"
        role={state.learner!.role}
      />
      {isSaved && <p role="status" class="mt-6 font-medium text-good">Saved.</p>}
      {movedTimes.length > 0 && <MovedTimes movedTimes={movedTimes} />}
      <div class="mt-8 grid gap-x-16 gap-y-12 lg:grid-cols-[minmax(0,42rem)_minmax(0,1fr)]">
        <form method="post" action={pageUrl} class="[&>section]:mt-0">
          <SeenField values={data.seen} />
          <KeepEdits name="settings" isEdited={data.isUnsaved} />
          {closingTitles !== undefined && (
            <ConfirmChange
              question="Refuse late work from now on?"
              saveLabel="Save and refuse late work"
              {...buttons}
            >
              <p class="mt-2 text-[0.9375rem]">
                These exercises are past their due time, so nobody could submit to them any more:
                {" "}
                {closingTitles.join(", ")}. Late work that was accepted keeps its score.
              </p>
              <input type="hidden" name="confirmed" value="refuse" />
            </ConfirmChange>
          )}
          {lowered !== undefined && (
            <>
              <input type="hidden" name="confirmed" value={draft.values.lateRule} />
              <ConfirmLoweredScores scores={lowered} titles={titles} {...buttons} />
            </>
          )}
          <CohortFields draft={draft} />
          {closingTitles === undefined && lowered === undefined && (
            <div class="mt-8">
              <Button name="deed" value="change">Save</Button>
            </div>
          )}
        </form>
        <div class="space-y-12">
          <StaffSection cohort={cohort} staff={staff} />
          <CourseSection choice={course} />
          <ArchiveForm {...data} />
        </div>
      </div>
    </Page>
  );
});

function MovedTimes({ movedTimes }: { movedTimes: readonly MovedTime[] }) {
  const isDueEarlier = movedTimes.some(({ what, minutes }) => what === "is due" && minutes < 0);
  return (
    <section class="mt-4 max-w-3xl rounded-xl border border-line bg-panel px-5 py-4 text-[0.9375rem]">
      <h2 class="font-semibold">
        Opening and due times keep their clock time in the new time zone
      </h2>
      <ul class="mt-2 space-y-1">
        {movedTimes.map(({ title, what, newTimeText, minutes }) => (
          <li key={`${title} ${what}`}>
            {`${title} ${what} ${newTimeText}, ${describeShift(minutes)}.`}
          </li>
        ))}
      </ul>
      {isDueEarlier && (
        <p class="mt-2">Work submitted between a new and an old due time is late now.</p>
      )}
    </section>
  );
}

function describeShift(minutes: number): string {
  if (minutes === 0) return "at the same moment as before";
  const [hours, remainingMinutes] = [Math.floor(Math.abs(minutes) / 60), Math.abs(minutes) % 60];
  const parts = [
    ...hours === 0 ? [] : [`${hours} ${hours === 1 ? "hour" : "hours"}`],
    ...remainingMinutes === 0 ? [] : [`${remainingMinutes} minutes`],
  ];
  return `${parts.join(" ")} ${minutes > 0 ? "later" : "earlier"} than before`;
}
