import { type Context, HttpError, page } from "fresh";
import { CohortHeader } from "@/components/CohortHeader.tsx";
import { Page } from "@/components/Page.tsx";
import { nameKey } from "@/server/classes/roster/match_people.ts";
import {
  changeRosterEntry,
  type PersonKey,
  removePerson,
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
  MergePeopleForm,
  RemovePersonForm,
  type RosterEntryDraft,
  RosterEntryForm,
  SeparateAccountForm,
} from "@/server/classes/roster/PersonForms.tsx";
import { mergeMembers } from "@/server/accounts/merge_members.ts";
import type { StoredCohort } from "@/server/classes/cohorts.ts";
import type { ScoreLoss } from "@/server/classes/grades/lowered_scores.ts";
import {
  ConfirmLoweredScores,
  readConsent,
  tryCohortChange,
} from "@/server/classes/grades/LoweredScores.tsx";

interface PageData {
  readonly cohort: StoredCohort;
  readonly person: Person;
  /** People with whom this one could be merged. */
  readonly others: readonly Person[];
  readonly draft?: RosterEntryDraft;
  readonly mergeError?: string;
  /** Scores that separating entry and account would lower, and the titles of exercises by slug. */
  readonly lowered?: {
    readonly scores: readonly ScoreLoss[];
    readonly titles: ReadonlyMap<string, string>;
  };
}

export const handler = define.handlers({
  async GET(ctx) {
    const { cohort, person, others } = await loadPersonPage(ctx);
    return page<PageData>({ cohort, person, others });
  },

  async POST(ctx) {
    const { db } = ctx.state.services;
    const { cohort, people, person, others } = await loadPersonPage(ctx);
    const readField = await createFieldReader(ctx.req);
    const actorId = actorIdOf(ctx);
    const refuse = (reason: Partial<PageData>, status = 422) =>
      page<PageData>({ cohort, person, others, ...reason }, { status });
    let savedKey = personKey(person);
    switch (readField("action")) {
      case "change": {
        const entry = {
          name: readField("name"),
          email: readField("email") || null,
          studentNumber: readField("studentNumber") || null,
        };
        const otherPeople = people.filter((other) => other !== person);
        const error = findEntryError(entry) ?? findDuplicateError(entry, otherPeople);
        if (error !== undefined) {
          return refuse({ draft: { entry, error } });
        }
        savedKey = await changeRosterEntry(
          db,
          cohort.id,
          { ...toPersonKey(person), entry },
          actorId,
        );
        break;
      }
      case "merge": {
        const other = others.find((each) => personKey(each) === readField("other"));
        if (other === undefined) throw new HttpError(422, "Choose a person who is still there.");
        const people = [toPersonKey(person), toPersonKey(other)] as const;
        const result = await mergeMembers(db, cohort.id, people, actorId);
        if ("error" in result) return refuse({ mergeError: result.error });
        savedKey = result.key;
        break;
      }
      case "separate": {
        const { entryId } = person;
        if (entryId === null) break;
        const options = { actorId, ...readConsent(readField) };
        const scores = await tryCohortChange(() =>
          separateAccount(db, cohort.id, entryId, options)
        );
        if (scores === undefined) break;
        const exercises = await listCohortExerciseEntries(ctx, cohort.id);
        const titles = new Map(exercises.map(({ slug, title }) => [slug, title]));
        return refuse({ lowered: { scores, titles } }, 200);
      }
      case "remove":
        await removePerson(db, cohort.id, toPersonKey(person), actorId);
        break;
      default:
        throw new HttpError(400, "The form is incomplete: reload the page and try again.");
    }
    const anchor = encodeURIComponent(savedKey);
    return ctx.redirect(`/teach/cohorts/${cohort.id}/people?saved=${anchor}#${anchor}`, 303);
  },
});

function toPersonKey({ entryId, member }: Person): PersonKey {
  return { entryId, learnerId: member?.id ?? null };
}

async function loadPersonPage(ctx: Context<State>) {
  const cohort = await loadCohort(ctx);
  const people = await listPeople(ctx.state.services.db, cohort.id);
  const person = people.find((each) => personKey(each) === ctx.params.person);
  if (person === undefined) throw new HttpError(404, "This person is not on the roster any more.");
  const others = people.filter((other) => other !== person);
  return { cohort, people, person, others: sortBySimilarity(others, person) };
}

/** Sorts people by how similar their name is to this person's, most similar first. */
function sortBySimilarity(others: readonly Person[], person: Person): Person[] {
  const nameWordsOf = ({ name, member }: Person) =>
    new Set(nameKey(`${name} ${member?.name ?? ""}`).match(/[\p{L}\p{N}]+/gu));
  const words = nameWordsOf(person);
  const sharedWordCounts = new Map(
    others.map((each) => [each, words.intersection(nameWordsOf(each)).size]),
  );
  return others.toSorted((one, other) => sharedWordCounts.get(other)! - sharedWordCounts.get(one)!);
}

export default define.page<typeof handler>(({ data, state }) => {
  const { cohort, person, others, draft, mergeError, lowered } = data;
  return (
    <Page title={`${person.name}: ${cohort.name}`}>
      <CohortHeader
        cohort={cohort}
        title={person.name}
        currentTab="/people"
        role={state.learner!.role}
        otherInstructorNames={state.otherInstructorNames}
      />
      {lowered && (
        <form method="post" class="max-w-2xl">
          <ConfirmLoweredScores
            {...lowered}
            cancelUrl={`/teach/cohorts/${cohort.id}/people`}
            action={{ name: "action", value: "separate" }}
          />
        </form>
      )}
      <div class="mt-8 max-w-2xl space-y-12">
        <RosterEntryForm person={person} draft={draft} />
        {others.length > 0 && <MergePeopleForm others={others} error={mergeError} />}
        {person.entryId !== null && person.member !== null && (
          <SeparateAccountForm account={person.member.name} />
        )}
        <RemovePersonForm isMember={person.member !== null} />
      </div>
    </Page>
  );
});
