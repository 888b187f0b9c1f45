import { type Context, HttpError, page } from "fresh";
import type { JSX } from "preact";
import { Button } from "@/components/Button.tsx";
import { Page } from "@/components/Page.tsx";
import { CohortHeader } from "@/server/classes/CohortHeader.tsx";
import { actionUrl, learnerUrl } from "@/server/classes/actions/action_url.ts";
import { ExtensionList } from "@/server/classes/due_times/ExtensionList.tsx";
import {
  findExtension,
  mayRemoveExtension,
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
import { markNotificationsRead } from "@/server/notifications/notifications.ts";
import { PersonSearchField } from "@/server/people/PersonSearch.tsx";
import { readSearchText } from "@/server/people/search_text.ts";
import { define } from "@/server/site/define.ts";
import type { State } from "@/server/site/state.ts";

export const handler = define.handlers({
  /** Lists extensions and excuses. */
  async GET(ctx) {
    const { learner, services: { db } } = ctx.state;
    if (ctx.url.searchParams.has("learner")) return ctx.redirect(toActionUrl(ctx));
    await markNotificationsRead(db, learner!.id, ctx.url.pathname);
    return page(await loadList(ctx));
  },

  /** Removes an extension or an excuse. */
  async POST(ctx) {
    const readField = await createFieldReader(ctx.req);
    if (readField("remove") !== "") return await remove(ctx, readField);
    throw new HttpError(400, "The form is incomplete: reload the page and try again.");
  },
});

/** Returns the form that a bookmark with `?learner=ID&exercise=SLUG` stands for. */
function toActionUrl({ url: { searchParams }, params }: Context<State>): string {
  const ticks = searchParams.getAll("learner").map((id) => [`learner-${id}`, "on"]);
  return actionUrl(params.id, "extend", Object.fromEntries([...searchParams, ...ticks]));
}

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
  const extension = await findExtension(db, cohort.id, id);
  if (extension !== undefined && !mayRemoveExtension(ctx.state, extension)) {
    throw new HttpError(
      403,
      "You can remove only the extensions that you gave. Ask an instructor.",
    );
  }
  const options = { actorId: actorIdOf(ctx), ...readConsent(readField) };
  const removeRows = readField("together") === "" ? removeExtension : removeExtensionsOfAction;
  const lowered = await tryCohortChange(() => removeRows(db, cohort.id, id, options));
  if (lowered === undefined) return ctx.redirect(findReturnUrl(ctx, "yes"), 303);
  const data = await loadList(ctx);
  const titles = new Map(data.exercises.map(({ slug, title }) => [slug, title]));
  const question = (
    <form method="post">
      <input type="hidden" name="remove" value={id} />
      <input type="hidden" name="together" value={readField("together")} />
      <ConfirmLoweredScores scores={lowered} titles={titles} cancelUrl={findReturnUrl(ctx)} />
    </form>
  );
  return page({ ...data, question });
}

async function loadList(ctx: Context<State>) {
  const { db } = ctx.state.services;
  const { searchParams } = ctx.url;
  const cohort = await loadCohort(ctx);
  const exercises = await listCohortExerciseEntries(ctx, cohort.id);
  const search = readSearchText(ctx.url);
  const filter = await readSectionFilter(db, cohort.id, searchParams);
  const people = filterPeople(await listEverybody(db, cohort.id), search)
    .filter(({ section }) => filter.section === undefined || section === filter.section);
  const list = await listExtensionPage(db, cohort.id, people, Number(searchParams.get("page")));
  const schedule = await readSchedule(db, cohort.id);
  const isSaved = ctx.req.method === "GET" && searchParams.has("saved");
  const question = null as JSX.Element | null;
  return { cohort, exercises, search, filter, question, list, schedule, isSaved };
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
      />
      {data.isSaved && <p role="status" class="mt-6 font-medium text-good">Saved.</p>}
      {data.question}
      <form role="search" aria-label="People" class="mt-6 flex flex-wrap items-end gap-3">
        <PersonSearchField value={search} />
        <SectionField {...filter} />
        <Button kind="secondary">Find</Button>
      </form>
      <div class="max-w-3xl">
        <p class="mt-4 text-muted">To give more time, tick names on "People".</p>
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
