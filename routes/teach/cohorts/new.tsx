import { type Context, HttpError, page } from "fresh";
import { Breadcrumbs } from "@/components/Breadcrumbs.tsx";
import { Button } from "@/components/Button.tsx";
import { SelectField, TextField } from "@/components/Field.tsx";
import { Page } from "@/components/Page.tsx";
import { listVisibleCohorts } from "@/server/classes/cohort_staff.ts";
import { createCohort, listCohorts, type StoredCohort } from "@/server/classes/cohorts.ts";
import ProposeTimeZone from "@/islands/ProposeTimeZone.tsx";
import {
  actorIdOf,
  createFieldReader,
  listCohortExerciseEntries,
} from "@/server/classes/load_cohort.ts";
import { listPresetExercises, PresetField } from "@/server/path/PresetField.tsx";
import type { State } from "@/server/site/state.ts";
import { define } from "@/server/site/define.ts";
import {
  CohortFields,
  DEFAULT_COHORT_DRAFT,
  readCohortForm,
  toCohortValues,
} from "@/server/classes/CohortForm.tsx";
import { SHIFT_DAYS_MAX } from "@/server/classes/due_times/CopyTimesForm.tsx";

export const handler = define.handlers({
  /**
   * Shows the form, with the rules of the cohort `from` if there is one. Otherwise it suggests the
   * time zone of the newest cohort; a script replaces this by the browser's.
   */
  async GET(ctx) {
    const start = await loadStart(ctx, ctx.url.searchParams.get("from") ?? "");
    const [newest] = await listCohorts(ctx.state.services.db);
    const timeZone = (start.source ?? newest)?.time_zone ?? start.values.timeZone;
    const draft = { values: { ...start.values, timeZone }, errors: {} };
    return page({ ...start, draft, preset: "core", days: "364", proposesZone: !start.source });
  },

  /**
   * Creates a cohort with the exercises of an earlier one, the core, or all of them. They are always
   * open and never due, until the instructor saves times.
   */
  async POST(ctx) {
    const readField = await createFieldReader(ctx.req);
    const [from, preset, days] = ["from", "preset", "days"].map(readField);
    const start = await loadStart(ctx, from);
    const defaults: Readonly<Record<string, string>> = start.values;
    const formResult = readCohortForm((name) =>
      readField.names.includes(name) ? readField(name) : defaults[name]
    );
    if ("draft" in formResult) {
      return page({ ...start, ...formResult, preset, days, proposesZone: false }, { status: 422 });
    }
    if (!/^\d*$/.test(days) || Number(days) > SHIFT_DAYS_MAX) {
      throw new HttpError(422, `Go back, and enter a number of days from 0 to ${SHIFT_DAYS_MAX}.`);
    }
    const slugs = (start.copied ?? listPresetExercises(start.exercises, preset)).map(({ slug }) =>
      slug
    );
    const creation = { actorId: actorIdOf(ctx), slugs };
    const id = await createCohort(ctx.state.services.db, formResult.settings, creation);
    const next = start.hasTimes ? `exercises?${new URLSearchParams({ from, days })}` : "people";
    return ctx.redirect(`/teach/cohorts/${id}/${next}`, 303);
  },
});

/** Loads the rules and exercises to start from: those of the cohort `from`, unless that is empty. */
async function loadStart(ctx: Context<State>, from: string) {
  const cohorts = await listVisibleCohorts(ctx);
  const source = cohorts.find(({ id }) => id === from);
  if (from !== "" && source === undefined) {
    throw new HttpError(404, "There is no such class to copy.");
  }
  const copied = source &&
    (await listCohortExerciseEntries(ctx, source.id)).filter(({ isMissing }) => !isMissing);
  return {
    cohorts,
    source,
    copied,
    hasTimes: copied?.some(({ opens_at, due_at }) => opens_at !== null || due_at !== null),
    values: source ? { ...toCohortValues(source), name: "" } : DEFAULT_COHORT_DRAFT.values,
    exercises: await ctx.state.services.grading.exercises(),
  };
}

export default define.page<typeof handler>(({ data }) => (
  <Page title="New class" width="max-w-2xl">
    <Breadcrumbs trail={[{ href: "/teach", label: "Classes" }]} />
    <h1 class="mt-6 text-4xl font-semibold tracking-[-0.03em]">New class</h1>
    {data.source
      ? (
        <p role="status" class="mt-4 break-words">
          It gets all rules and exercises of{" "}
          <bdi class="font-semibold">{data.source.name}</bdi>, but none of its people.
        </p>
      )
      : <SourceForm cohorts={data.cohorts} />}
    <form method="post" class="mt-8">
      <CohortFields draft={data.draft} isNew>
        {data.source
          ? <input type="hidden" name="from" value={data.source.id} />
          : <PresetField exercises={data.exercises} preset={data.preset} />}
        {data.hasTimes && (
          <TextField
            label="Move its times by this many days"
            name="days"
            type="number"
            required
            min={0}
            max={SHIFT_DAYS_MAX}
            value={data.days}
            hint="364 days later is the same weekday a year later. You check and save the times on the next page."
          />
        )}
      </CohortFields>
      {data.proposesZone && <ProposeTimeZone fieldName="timeZone" />}
      <div class="mt-8">
        <Button>Create class</Button>
      </div>
    </form>
  </Page>
));

function SourceForm({ cohorts }: { cohorts: readonly StoredCohort[] }) {
  if (cohorts.length === 0) return null;
  return (
    <details class="mt-6 rounded-xl border border-line bg-panel px-5 py-3">
      <summary class="font-medium text-accent">Start from an earlier class</summary>
      <form method="get" class="mt-4 grid items-end gap-4 pb-2 sm:grid-cols-[1fr_auto]">
        <SelectField label="Copy the rules, exercises and times of" name="from">
          {cohorts.map(({ id, name }) => <option key={id} value={id}>{name}</option>)}
        </SelectField>
        <Button kind="secondary">Fill in</Button>
      </form>
    </details>
  );
}
