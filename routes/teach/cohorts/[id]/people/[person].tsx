import { type Context, HttpError, page } from "fresh";
import { Page } from "@/components/Page.tsx";
import { CohortHeader } from "@/server/classes/CohortHeader.tsx";
import { createSimilaritySort } from "@/server/classes/roster/similarity_sort.ts";
import { describeSoleHoldings } from "@/server/classes/roster/entry_holdings.ts";
import { removePerson } from "@/server/classes/roster/removals.ts";
import {
  changeRosterEntry,
  mergePeople,
  type PersonKey,
  separateAccount,
} from "@/server/classes/roster/roster_entries.ts";
import { listPeople, type Person, personKey } from "@/server/classes/roster/list_people.ts";
import {
  actorIdOf,
  createFieldReader,
  listCohortExerciseEntries,
  loadCohort,
} from "@/server/classes/load_cohort.ts";
import type { State } from "@/server/site/state.ts";
import { define } from "@/server/site/define.ts";
import { findDuplicateError, findEntryError } from "@/server/classes/roster/find_entry_error.ts";
import {
  ConfirmRemovalForm,
  MergePeopleForm,
  RemovePersonForm,
  type RosterEntryDraft,
  RosterEntryForm,
  SeparateAccountForm,
} from "@/server/classes/roster/PersonForms.tsx";
import type { StoredCohort } from "@/server/classes/cohorts.ts";
import type { ScoreLoss } from "@/server/classes/grades/lowered_scores.ts";
import {
  ConfirmLoweredScores,
  readConsent,
  tryCohortChange,
} from "@/server/classes/grades/LoweredScores.tsx";
import {
  hasJustEndedRow,
  listReplacedPersonValues,
  toSeenPerson,
} from "@/server/classes/roster/replaced_person_values.ts";
import { setSection } from "@/server/classes/sections/change_sections.ts";
import { toSectionName } from "@/server/classes/sections/section_name.ts";
import { listSections } from "@/server/classes/sections/sections.ts";
import type { Database } from "@/server/db/schema.ts";
import type { FieldReader, FormValues } from "@/server/forms/posted_form.ts";
import { saveForm } from "@/server/forms/save_form.ts";
import { SeenField } from "@/server/forms/SeenField.tsx";

interface PageData {
  readonly cohort: StoredCohort;
  readonly person: Person;
  /** The other people of the cohort, those with a similar name first. */
  readonly others: readonly Person[];
  readonly sections: readonly string[];
  readonly draft?: RosterEntryDraft;
  /** Scores that the action would lower, and the titles of exercises by slug. */
  readonly lowered?: {
    readonly scores: readonly ScoreLoss[];
    readonly titles: ReadonlyMap<string, string>;
    /** Key of the other row of a merge. */
    readonly otherKey?: string;
  };
  /** The records that a removal would delete. */
  readonly holdings?: readonly string[];
}

export const handler = define.handlers({
  async GET(ctx) {
    return page(await loadPersonPage(ctx, ctx.state.services.db));
  },

  async POST(ctx) {
    const readField = await createFieldReader(ctx.req);
    const exercises = await listCohortExerciseEntries(ctx, ctx.params.id);
    const titles = new Map(exercises.map(({ slug, title }) => [slug, title]));
    const rosterUrl = `/teach/cohorts/${ctx.params.id}/people`;
    let shown: PageData;
    const result = await saveForm(ctx.state.services.db, {
      readField,
      pageUrl: ctx.url.pathname,
      savesEditsOnly: readField("action") === "change",
      async list(db) {
        const { cohort, person, others } = shown = await loadPersonPage(ctx, db);
        const other = others.find((each) => personKey(each) === readField("other"));
        return await listReplacedPersonValues(db, cohort.id, { readField, person, other });
      },
      save: (db, values) =>
        changePerson(db, shown, { readField, values, titles, actorId: actorIdOf(ctx) }),
    }).catch(async (error) => {
      const isGone = error instanceof HttpError && [404, 422].includes(error.status);
      const row = { key: ctx.params.person, actorId: actorIdOf(ctx) };
      if (isGone && await hasJustEndedRow(ctx.state.services.db, readField, row)) return row.key;
      throw error;
    }) ?? personKey(shown!.person);
    if (typeof result !== "string") {
      return page<PageData>({ ...shown!, ...result }, { status: result.draft?.error ? 422 : 200 });
    }
    const anchor = encodeURIComponent(result);
    return ctx.redirect(`${rosterUrl}?saved=${anchor}#${anchor}`, 303);
  },
});

const CANNOT_MERGE_MESSAGE = "Nothing was merged: the other person has left the list, or both " +
  "have an account. Go back and reload the page.";

/** Does the form's action. Returns the key of the person's row, or why nothing was saved. */
async function changePerson(
  db: Database,
  { cohort, person, others }: PageData,
  { readField, values, titles, actorId }: {
    readonly readField: FieldReader;
    readonly values: FormValues;
    readonly titles: ReadonlyMap<string, string>;
    readonly actorId: string;
  },
): Promise<string | Partial<PageData>> {
  const options = { actorId, ...readConsent(readField) };
  switch (readField("action")) {
    case "change": {
      const { name, email, studentNumber } = values;
      const section = toSectionName(values.section ?? person.section ?? "");
      const entry = { name, email: email || null, studentNumber: studentNumber || null, section };
      const error = findEntryError(entry) ?? findDuplicateError(entry, others);
      if (error !== undefined) return { draft: { entry, error } };
      if (section !== person.section) {
        const move = { personIds: [personKey(person)], section };
        const scores = await tryCohortChange(() => setSection(db, cohort.id, move, options));
        if (scores !== undefined) return { draft: { entry }, lowered: { scores, titles } };
        // An entry that was added only for a section would keep the member from claiming their real one.
        if (person.entryId === null && name === person.name && !email && !studentNumber) {
          return personKey(person);
        }
      }
      return await changeRosterEntry(db, cohort.id, { ...toPersonKey(person), entry }, actorId);
    }
    case "merge": {
      const other = listMergeable(person, others)
        .find((each) => personKey(each) === readField("other"));
      if (other === undefined) throw new HttpError(422, CANNOT_MERGE_MESSAGE);
      const people = [toPersonKey(person), toPersonKey(other)] as const;
      const scores = await tryCohortChange(() => mergePeople(db, cohort.id, people, options));
      if (scores !== undefined) return { lowered: { scores, titles, otherKey: personKey(other) } };
      return person.entryId ?? other.entryId!;
    }
    case "separate": {
      const { entryId } = person;
      if (entryId === null) return personKey(person);
      const scores = await tryCohortChange(() => separateAccount(db, cohort.id, entryId, options));
      return scores === undefined ? entryId : { lowered: { scores, titles } };
    }
    case "remove": {
      const holdings = person.member === null
        ? await describeSoleHoldings(db, person.entryId!)
        : [];
      if (holdings.length > 0 && holdings.join() !== readField("asked")) return { holdings };
      await removePerson(db, cohort.id, toPersonKey(person), actorId);
      return personKey(person);
    }
    default:
      throw new HttpError(400, "The form is incomplete: reload the page and try again.");
  }
}

function toPersonKey({ entryId, member }: Person): PersonKey {
  return { entryId, learnerId: member?.id ?? null };
}

async function loadPersonPage(ctx: Context<State>, db: Database): Promise<PageData> {
  const cohort = await loadCohort(ctx, db);
  const people = await listPeople(db, cohort.id);
  // A member's row gets another key with its roster entry, perhaps while their page is open.
  const person = people.find(({ entryId, member }) =>
    [entryId, member?.id].includes(ctx.params.person)
  );
  if (person === undefined) throw new HttpError(404, "This person is not on the roster any more.");
  const others = people.filter((other) => other !== person);
  const sections = await listSections(db, cohort.id);
  const namesOf = ({ name, member }: Person) => `${name} ${member?.name ?? ""}`;
  const sortOthers = createSimilaritySort(others, namesOf);
  return { cohort, person, sections, others: sortOthers(namesOf(person)) };
}

/** Staff cannot merge two accounts, since one person would get the other's work. */
function listMergeable(person: Person, others: readonly Person[]): readonly Person[] {
  return person.member === null ? others : others.filter(({ member }) => member === null);
}

export default define.page<typeof handler>(({ data, state }) => {
  const { cohort, person, others, draft, lowered, holdings } = data;
  const mergeable = listMergeable(person, others);
  const question = lowered && (
    <ConfirmLoweredScores
      scores={lowered.scores}
      titles={lowered.titles}
      cancelUrl={`/teach/cohorts/${cohort.id}/people`}
      action={{ name: "action", value: draft ? "change" : lowered.otherKey ? "merge" : "separate" }}
    />
  );
  return (
    <Page title={`${person.name}: ${cohort.name}`}>
      <CohortHeader
        cohort={cohort}
        title={<bdi>{person.name}</bdi>}
        currentTab="/people"
        role={state.learner!.role}
      />
      {lowered && !draft && (
        <form method="post" class="max-w-2xl">
          <SeenField values={toSeenPerson(person)} />
          {lowered.otherKey && <input type="hidden" name="other" value={lowered.otherKey} />}
          {question}
        </form>
      )}
      {holdings && <ConfirmRemovalForm cohortId={cohort.id} person={person} holdings={holdings} />}
      <div class="mt-8 max-w-2xl space-y-12">
        <RosterEntryForm person={person} sections={data.sections} draft={draft}>
          {draft && question}
        </RosterEntryForm>
        {mergeable.length > 0 && <MergePeopleForm person={person} others={mergeable} />}
        {person.entryId !== null && person.member !== null && (
          <SeparateAccountForm person={person} />
        )}
        <RemovePersonForm person={person} />
      </div>
    </Page>
  );
});
