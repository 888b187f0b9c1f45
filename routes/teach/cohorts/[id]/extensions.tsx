import { type Context, page } from "fresh";
import { Button } from "@/components/Button.tsx";
import { CohortHeader } from "@/components/CohortHeader.tsx";
import { Page } from "@/components/Page.tsx";
import { removeExtension } from "@/server/classes/due_times/extensions.ts";
import type { Extension } from "@/server/classes/due_times/learner_due_time.ts";
import type { ScoreLoss } from "@/server/classes/grades/lowered_scores.ts";
import { filterPeople, findIdentifier, listPeople } from "@/server/classes/roster/list_people.ts";
import type { Database } from "@/server/db/schema.ts";
import {
  actorIdOf,
  createFieldReader,
  listCohortExerciseEntries,
  loadCohort,
} from "@/server/classes/load_cohort.ts";
import type { State } from "@/server/site/state.ts";
import { define } from "@/server/site/define.ts";
import {
  EMPTY_EXTENSION_DRAFT,
  type ExtensionDraft,
  ExtensionFields,
  type NamedPerson,
  readExtensionForm,
} from "@/server/classes/due_times/ExtensionForm.tsx";
import { ExtensionList } from "@/server/classes/due_times/ExtensionList.tsx";
import { ExtensionPreview } from "@/server/classes/due_times/ExtensionPreview.tsx";
import {
  ConfirmLoweredScores,
  readConsent,
  tryCohortChange,
} from "@/server/classes/grades/LoweredScores.tsx";
import { listExtensionPage } from "@/server/classes/due_times/list_extension_page.ts";
import { sumExtensionsOfRoster } from "@/server/classes/due_times/sum_extensions.ts";
import { PageLinks } from "@/server/classes/PageLinks.tsx";
import { PersonSearchForm } from "@/server/people/PersonSearch.tsx";
import { readSearchText } from "@/server/people/search_text.ts";
import {
  readSeenExtensions,
  saveExtensionForm,
} from "@/server/classes/due_times/save_extension_form.ts";
import { type FormValues, readSeenValues } from "@/server/forms/posted_form.ts";
import { SeenField } from "@/server/forms/SeenField.tsx";

export const handler = define.handlers({
  /**
   * Shows the extensions. `?learner=ID&exercise=SLUG` selects a person and an exercise in the form.
   */
  async GET(ctx) {
    const { searchParams } = ctx.url;
    const draft = {
      ...EMPTY_EXTENSION_DRAFT,
      chosen: searchParams.getAll("learner"),
      values: { ...EMPTY_EXTENSION_DRAFT.values, slug: searchParams.get("exercise") ?? "" },
    };
    return page(await loadExtensionsPage(ctx, { draft, isSaved: searchParams.has("saved") }));
  },

  /** Gives an extension, shows its due times without giving it, or removes one. */
  async POST(ctx) {
    const { id, time_zone: timeZone } = await loadCohort(ctx);
    const { db } = ctx.state.services;
    const readField = await createFieldReader(ctx.req);
    const changeOptions = { actorId: actorIdOf(ctx), ...readConsent(readField) };
    const removedId = readField("remove");
    if (removedId !== "") {
      const lowered = await tryCohortChange(() =>
        removeExtension(db, id, removedId, changeOptions)
      );
      if (lowered !== undefined) {
        return page(
          await loadExtensionsPage(ctx, {
            draft: EMPTY_EXTENSION_DRAFT,
            lowered,
            removedId,
          }),
        );
      }
    } else {
      const people = await listNamedPeople(db, id, readSearchText(ctx.url));
      const { draft, extension } = readExtensionForm(readField, { people, timeZone });
      const seen = readSeenValues(readField);
      if (extension === undefined) {
        return page(await loadExtensionsPage(ctx, { draft, seen }), { status: 422 });
      }
      if (readField("deed") === "preview") {
        return page(await loadExtensionsPage(ctx, { draft, seen, preview: extension }));
      }
      const exercises = await listCohortExerciseEntries(ctx, id);
      const titles = new Map(exercises.map(({ slug, title }) => [slug, title]));
      const form = { readField, extension, people, titles, timeZone, actorId: actorIdOf(ctx) };
      await saveExtensionForm(db, id, form);
    }
    return ctx.redirect(`/teach/cohorts/${id}/extensions?saved`, 303);
  },
});

/** The form's draft, and the result of the last request. */
interface PageState {
  readonly draft: ExtensionDraft;
  /** The extensions that the page showed when the form was filled in. */
  readonly seen?: FormValues;
  readonly isSaved?: boolean;
  /** An extension that is not saved. The page shows which due times it would change. */
  readonly preview?: Extension;
  /** Scores that removing an extension would lower. */
  readonly lowered?: readonly ScoreLoss[];
  /** Id of the extension that the instructor wants to remove, if that would lower scores. */
  readonly removedId?: string;
}

async function loadExtensionsPage(ctx: Context<State>, shown: PageState) {
  const { db } = ctx.state.services;
  const cohort = await loadCohort(ctx);
  const search = readSearchText(ctx.url);
  const seen = shown.seen ?? await readSeenExtensions(db, cohort.id);
  const [people, exercises] = await Promise.all([
    listNamedPeople(db, cohort.id, search),
    listCohortExerciseEntries(ctx, cohort.id),
  ]);
  const [list, sums] = await Promise.all([
    listExtensionPage(db, cohort.id, people, Number(ctx.url.searchParams.get("page"))),
    sumExtensionsOfRoster(db, cohort.id, exercises.map(({ slug }) => slug)),
  ]);
  return { cohort, search, people, list, sums, exercises, ...shown, seen };
}

async function listNamedPeople(
  db: Database,
  cohortId: string,
  search: string,
): Promise<NamedPerson[]> {
  return filterPeople(await listPeople(db, cohortId), search).map((person) => ({
    id: person.member?.id ?? person.entryId!,
    name: person.name,
    identifier: findIdentifier(person),
    hasJoined: person.member !== null,
  }));
}

export default define.page<typeof handler>(({ data, state }) => {
  const { cohort, search, people, list, sums, exercises, draft } = data;
  const { isSaved, preview, lowered, removedId } = data;
  const path = `/teach/cohorts/${cohort.id}/extensions`;
  return (
    <Page title={`Extensions: ${cohort.name}`}>
      <CohortHeader
        cohort={cohort}
        currentTab="/extensions"
        role={state.learner!.role}
        otherInstructorNames={state.otherInstructorNames}
      />
      {isSaved && <p role="status" class="mt-6 font-medium text-good">Saved.</p>}
      {lowered !== undefined && (
        <form method="post">
          <input type="hidden" name="remove" value={removedId} />
          <ConfirmLoweredScores
            scores={lowered}
            titles={new Map(exercises.map(({ slug, title }) => [slug, title]))}
            cancelUrl={path}
          />
        </form>
      )}
      {(people.length > 0 || search !== "") && <PersonSearchForm value={search} />}
      <div class="mt-8 grid gap-x-16 gap-y-12 lg:grid-cols-2">
        {state.isInstructor && (
          <section>
            <h2 class="text-2xl font-semibold tracking-tight">Give more time</h2>
            {people.length === 0 ? <NoPeople search={search} /> : (
              <form method="post" class="mt-5">
                <SeenField values={data.seen} />
                <ExtensionFields draft={draft} people={people} exercises={exercises} />
                <SubmitButtons />
                {preview && (
                  <ExtensionPreview
                    cohort={cohort}
                    extensions={sums}
                    exercises={exercises}
                    preview={preview}
                    people={people.filter(({ id }) =>
                      draft.isForEverybody || draft.chosen.includes(id)
                    )}
                  />
                )}
              </form>
            )}
          </section>
        )}
        <ExtensionList
          cohort={cohort}
          shownRows={list.rows}
          sums={sums}
          exercises={exercises}
          mayChange={state.isInstructor}
          isSaved={isSaved === true}
          isFiltered={search !== ""}
        >
          <PageLinks path={path} kept={{ q: search }} {...list} />
        </ExtensionList>
      </div>
    </Page>
  );
});

function NoPeople({ search }: { search: string }) {
  return (
    <p class="mt-4 text-muted">
      {search === ""
        ? "Nobody is in this class yet. Import a roster, or give the join code to your learners."
        : "Nobody matches."}
    </p>
  );
}

function SubmitButtons() {
  return (
    <div class="mt-6 flex flex-wrap gap-3">
      <Button>Give more time</Button>
      <Button
        kind="secondary"
        name="deed"
        value="preview"
        formAction="#new-due-times"
      >
        Show new due times
      </Button>
    </div>
  );
}
