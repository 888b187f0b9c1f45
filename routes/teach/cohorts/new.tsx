import { page } from "fresh";
import { Breadcrumbs } from "@/components/Breadcrumbs.tsx";
import { Button } from "@/components/Button.tsx";
import { Page } from "@/components/Page.tsx";
import { createCohort, listCohorts } from "@/server/classes/cohorts.ts";
import ProposeTimeZone from "@/islands/ProposeTimeZone.tsx";
import { actorIdOf, createFieldReader } from "@/server/classes/load_cohort.ts";
import { listPresetExercises, PresetField } from "@/server/path/PresetField.tsx";
import { define } from "@/server/site/define.ts";
import {
  CohortFields,
  DEFAULT_COHORT_DRAFT,
  readCohortForm,
} from "@/server/classes/CohortForm.tsx";

export const handler = define.handlers({
  /**
   * Shows the form. It suggests the time zone of the newest cohort; a script replaces this by the
   * browser's.
   */
  async GET(ctx) {
    const [newest] = await listCohorts(ctx.state.services.db);
    const { values } = DEFAULT_COHORT_DRAFT;
    const timeZone = newest?.time_zone ?? values.timeZone;
    return page({
      draft: { ...DEFAULT_COHORT_DRAFT, values: { ...values, timeZone } },
      exercises: await ctx.state.services.grading.exercises(),
      preset: "core",
      isNew: true,
    });
  },

  /**
   * Creates a cohort with the core, or otherwise with all exercises. They are always open and never
   * due, until the instructor changes that.
   */
  async POST(ctx) {
    const { db, grading } = ctx.state.services;
    const readField = await createFieldReader(ctx.req);
    const [exercises, preset] = [await grading.exercises(), readField("preset")];
    const formResult = readCohortForm(readField);
    if ("draft" in formResult) {
      return page({ ...formResult, exercises, preset, isNew: false }, { status: 422 });
    }
    const slugs = listPresetExercises(exercises, preset).map(({ slug }) => slug);
    const id = await createCohort(db, formResult.settings, { actorId: actorIdOf(ctx), slugs });
    return ctx.redirect(`/teach/cohorts/${id}/people`, 303);
  },
});

export default define.page<typeof handler>(({ data: { draft, exercises, preset, isNew } }) => (
  <Page title="New class" width="max-w-2xl">
    <Breadcrumbs trail={[{ href: "/teach", label: "Classes" }]} />
    <h1 class="mt-6 text-4xl font-semibold tracking-[-0.03em]">New class</h1>
    <form method="post" class="mt-8">
      <CohortFields draft={draft}>
        <PresetField exercises={exercises} preset={preset} />
      </CohortFields>
      {isNew && <ProposeTimeZone fieldName="timeZone" />}
      <div class="mt-8">
        <Button>Create class</Button>
      </div>
    </form>
  </Page>
));
