import { type Context, HttpError, page } from "fresh";
import type { JSX } from "preact";
import { Button } from "@/components/Button.tsx";
import { CohortHeader } from "@/components/CohortHeader.tsx";
import { Page } from "@/components/Page.tsx";
import {
  findTicked,
  NOBODY_CHOSEN,
  readParamsAsFields,
  readTicks,
} from "@/server/classes/actions/action_request.ts";
import { learnerUrl } from "@/server/classes/actions/action_url.ts";
import { runExtendAction } from "@/server/classes/actions/ExtendAction.tsx";
import { PersonChoice } from "@/server/classes/actions/PersonChoice.tsx";
import { ExtensionList } from "@/server/classes/due_times/ExtensionList.tsx";
import {
  isExcuse,
  removeExtension,
  removeExtensionsOfAction,
} from "@/server/classes/due_times/extensions.ts";
import { listExtensionPage } from "@/server/classes/due_times/list_extension_page.ts";
import { readSchedule } from "@/server/classes/due_times/schedule.ts";
import {
  ConfirmLoweredScores,
  readConsent,
  tryCohortChange,
} from "@/server/classes/grades/LoweredScores.tsx";
import {
  actorIdOf,
  createFieldReader,
  listCohortExerciseEntries,
  loadCohort,
} from "@/server/classes/load_cohort.ts";
import { listEverybody } from "@/server/classes/grades/matching_people.ts";
import { PageLinks } from "@/server/classes/PageLinks.tsx";
import { filterPeople } from "@/server/classes/roster/list_people.ts";
import { readSectionFilter, SectionField } from "@/server/classes/sections/SectionField.tsx";
import type { FieldReader } from "@/server/forms/posted_form.ts";
import { createListUrl } from "@/server/http/list_url.ts";
import { PersonSearchField } from "@/server/people/PersonSearch.tsx";
import { readSearchText } from "@/server/people/search_text.ts";
import { define } from "@/server/site/define.ts";
import type { State } from "@/server/site/state.ts";

export const handler = define.handlers({
  /** Lists extensions and excuses. `?learner=ID&exercise=SLUG` fills in the form for more time. */
  GET: (ctx) => respond(ctx, readParamsAsFields(ctx.url.searchParams), "show"),

  /** Gives an extension, shows its due times without giving it, or removes one or an excuse. */
  async POST(ctx) {
    const readField = await createFieldReader(ctx.req);
    if (readField("remove") !== "") return await remove(ctx, readField);
    return await respond(ctx, readField, readField("deed") === "preview" ? "check" : "save");
  },
});

/** Returns the URL of this list with its filter, or with `?from=ID` that of the member's page. */
function findReturnUrl({ url, params }: Context<State>, saved = ""): string {
  const read = (name: string): string => url.searchParams.get(name) ?? "";
  if (read("from") !== "") return learnerUrl(params.id, read("from"), read("exercise"));
  return createListUrl(`/teach/cohorts/${params.id}/extensions`, {
    saved,
    q: read("q"),
    section: read("section"),
  });
}

async function remove(ctx: Context<State>, readField: FieldReader) {
  const { db } = ctx.state.services;
  const cohort = await loadCohort(ctx);
  const id = readField("remove");
  if (!ctx.state.isInstructor && await isExcuse(db, cohort.id, id)) {
    throw new HttpError(403, "Only an instructor of this class can remove an excuse.");
  }
  const options = { actorId: actorIdOf(ctx), ...readConsent(readField) };
  const removeRows = readField("together") === "" ? removeExtension : removeExtensionsOfAction;
  const lowered = await tryCohortChange(() => removeRows(db, cohort.id, id, options));
  if (lowered === undefined) return ctx.redirect(findReturnUrl(ctx, "yes"), 303);
  const exercises = await listCohortExerciseEntries(ctx, cohort.id);
  const titles = new Map(exercises.map(({ slug, title }) => [slug, title]));
  const question = (
    <form method="post">
      <input type="hidden" name="remove" value={id} />
      <input type="hidden" name="together" value={readField("together")} />
      <ConfirmLoweredScores scores={lowered} titles={titles} cancelUrl={findReturnUrl(ctx)} />
    </form>
  );
  return await respond(ctx, readField, "show", question);
}

async function respond(
  ctx: Context<State>,
  readField: FieldReader,
  asked: "show" | "check" | "save",
  question?: JSX.Element,
) {
  const { db } = ctx.state.services;
  const { searchParams } = ctx.url;
  const cohort = await loadCohort(ctx);
  const exercises = await listCohortExerciseEntries(ctx, cohort.id);
  const search = readSearchText(ctx.url);
  const filter = await readSectionFilter(db, cohort.id, searchParams);
  const people = filterPeople(await listEverybody(db, cohort.id), search)
    .filter(({ section }) => filter.section === undefined || section === filter.section);
  const isNew = asked === "show";
  const ticks = isNew ? new Set(searchParams.getAll("learner")) : readTicks(readField);
  const chosen = readField("everybody") === "" ? findTicked(people, ticks) : people;
  const error = !isNew && chosen.length === 0 ? NOBODY_CHOSEN : undefined;
  const choice = { chosen, others: chosen.length === 0 ? people : [], error };
  const request = { ctx, cohort, exercises, readField, ...choice, returnUrl: findReturnUrl(ctx) };
  const outcome = await runExtendAction({ ...request, step: error ? "check" : asked });
  if (typeof outcome === "number") return ctx.redirect(findReturnUrl(ctx, "yes"), 303);
  const form = ctx.state.mayAssist && people.length > 0 && (
    <details open={!isNew || chosen.length > 0} class="mt-6">
      <summary class="font-medium text-accent hover:underline">New extension</summary>
      <form method="post" class="mt-4 grid grid-cols-1 gap-5">
        <PersonChoice {...choice} />
        {outcome.fields}
      </form>
    </details>
  );
  const list = await listExtensionPage(db, cohort.id, people, Number(searchParams.get("page")));
  const schedule = await readSchedule(db, cohort.id);
  const isSaved = ctx.req.method === "GET" && searchParams.has("saved");
  const data = { cohort, exercises, search, filter, question, form, list, schedule, isSaved };
  return page(data, { status: !isNew && (error || outcome.hasErrors) ? 422 : 200 });
}

export default define.page<typeof handler>(({ data, state }) => {
  const { cohort, search, filter, list } = data;
  const kept = { q: search, section: filter.section ?? "" };
  return (
    <Page title={`Extensions and excuses: ${cohort.name}`}>
      <CohortHeader
        cohort={cohort}
        title="Extensions and excuses"
        currentTab="/people"
        role={state.learner!.role}
        otherInstructorNames={state.otherInstructorNames}
      />
      {data.isSaved && <p role="status" class="mt-6 font-medium text-good">Saved.</p>}
      {data.question}
      <form role="search" aria-label="People" class="mt-6 flex flex-wrap items-end gap-3">
        <PersonSearchField value={search} />
        <SectionField {...filter} />
        <Button kind="secondary">Find</Button>
      </form>
      <div class="max-w-3xl">
        {data.form}
        {list.rows.length === 0 && (
          <p class="mt-6 text-muted">
            {`Nobody ${
              search || filter.section ? "who matches " : ""
            }has an extension or an excuse.`}
          </p>
        )}
        <ExtensionList {...data} rows={list.rows} rights={state} showsNames />
        <PageLinks path={`/teach/cohorts/${cohort.id}/extensions`} kept={kept} {...list} />
      </div>
    </Page>
  );
});
