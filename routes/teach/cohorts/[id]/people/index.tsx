import { type Context, HttpError, page } from "fresh";
import { Button, ButtonLink } from "@/components/Button.tsx";
import { CohortHeader } from "@/components/CohortHeader.tsx";
import { Page } from "@/components/Page.tsx";
import { Timestamp } from "@/components/Timestamp.tsx";
import { renewJoinCode, type StoredCohort } from "@/server/classes/cohorts.ts";
import { findDuplicatePeople } from "@/server/classes/roster/match_members.ts";
import { removeMember } from "@/server/classes/roster/members.ts";
import { mergeMembers } from "@/server/accounts/merge_members.ts";
import { listCourses } from "@/server/lti/courses.ts";
import { readRosterUpdateNotes, RosterUpdateNotes } from "@/server/lti/RosterUpdateNotes.tsx";
import {
  filterPeople,
  listPeople,
  type Person,
  personKey,
} from "@/server/classes/roster/list_people.ts";
import CopyAddress from "@/islands/CopyAddress.tsx";
import { actorIdOf, createFieldReader, loadCohort } from "@/server/classes/load_cohort.ts";
import { define } from "@/server/site/define.ts";
import { importParticipants } from "@/server/lti/import_participants.ts";
import { DuplicatesForm, nameDuplicateField } from "@/server/classes/roster/DuplicatesForm.tsx";
import type { State } from "@/server/site/state.ts";
import { listRosterGrades, withdrawRosterGrade } from "@/server/classes/grades/roster_grades.ts";
import { tryCohortChange } from "@/server/classes/grades/LoweredScores.tsx";
import { RosterGrades } from "@/server/classes/grades/RosterGrades.tsx";
import { PageLinks } from "@/server/classes/PageLinks.tsx";
import { formatCount } from "@/lib/format_count.ts";
import { LAST_NAME_SORT } from "@/lib/matrix_view.ts";
import { createListUrl } from "@/server/http/list_url.ts";
import { sortByLastName } from "@/server/people/compare_names.ts";
import { PersonSearchForm } from "@/server/people/PersonSearch.tsx";
import { readSearchText } from "@/server/people/search_text.ts";
import { findNewestAudit } from "@/server/audit/audit.ts";
import { type FieldReader, readSeenValues } from "@/server/forms/posted_form.ts";
import { saveForm } from "@/server/forms/save_form.ts";
import { SeenField } from "@/server/forms/SeenField.tsx";

const PAGE_SIZE = 100;

const GRADE_GONE_MESSAGE = "Nothing was changed: this grade was already withdrawn, or its " +
  "learner has returned. Reload the roster, and look at the learner's page.";

export const handler = define.handlers({
  async GET(ctx) {
    const cohort = await loadCohort(ctx);
    const everybody = await listPeople(ctx.state.services.db, cohort.id);
    const { searchParams } = ctx.url;
    const isByLastName = searchParams.get("sort") === LAST_NAME_SORT;
    const asked = { q: readSearchText(ctx.url), sort: isByLastName ? LAST_NAME_SORT : "" };
    const people = filterPeople(isByLastName ? sortByLastName(everybody) : everybody, asked.q);
    const pageCount = Math.max(1, Math.ceil(people.length / PAGE_SIZE));
    const savedIndex = people.findIndex((person) =>
      personKey(person) === searchParams.get("saved")
    );
    const requestedPage = savedIndex < 0
      ? Math.floor(Number(searchParams.get("page")))
      : Math.floor(savedIndex / PAGE_SIZE) + 1;
    const pageNumber = Math.min(pageCount, Math.max(1, requestedPage || 1));
    const addedText = searchParams.get("added");
    const { db } = ctx.state.services;
    const courses = await listCourses(db, cohort.id);
    const rosterGrades = await listRosterGrades(db, cohort.id);
    const exercises = rosterGrades.length > 0 ? await ctx.state.services.grading.exercises() : [];
    return page({
      cohort,
      duplicates: ctx.state.isInstructor ? await findDuplicatePeople(db, cohort.id) : [],
      people: people.slice((pageNumber - 1) * PAGE_SIZE, pageNumber * PAGE_SIZE),
      asked,
      expectedCount: everybody.filter(({ member }) => member === null).length,
      pageNumber,
      pageCount,
      addedCount: addedText !== null && /^\d{1,5}$/.test(addedText) ? Number(addedText) : undefined,
      isSaved: searchParams.has("saved"),
      courses: courses.filter(({ members_url }) => members_url !== null),
      rosterGrades,
      titles: new Map(exercises.map(({ slug, title }) => [slug, title])),
      updateNotes: await readRosterUpdateNotes(db, courses),
    });
  },

  async POST(ctx) {
    const cohort = await loadCohort(ctx);
    const { db } = ctx.state.services;
    const readField = await createFieldReader(ctx.req);
    switch (readField("deed")) {
      case "code":
        await saveJoinCodeForm(ctx, cohort.id, readField);
        break;
      case "course": {
        const addedCount = await importParticipants(ctx, cohort.id);
        return ctx.redirect(`/teach/cohorts/${cohort.id}/people?added=${addedCount}`, 303);
      }
      case "remove": {
        const member = { cohortId: cohort.id, learnerId: readField("learner") };
        await removeMember(db, member, actorIdOf(ctx));
        break;
      }
      case "merge":
        await mergeConfirmedDuplicates(ctx, cohort.id, readField);
        break;
      case "withdraw": {
        const grade = { cohortId: cohort.id, gradeId: readField("grade") };
        if (await withdrawRosterGrade(db, grade, actorIdOf(ctx))) break;
        throw new HttpError(409, GRADE_GONE_MESSAGE);
      }
      default:
        throw new HttpError(400, "The form is incomplete: reload the page and try again.");
    }
    return ctx.redirect(`/teach/cohorts/${cohort.id}/people`, 303);
  },
});

async function saveJoinCodeForm(
  ctx: Context<State>,
  cohortId: string,
  readField: FieldReader,
): Promise<void> {
  const log = { actions: ["cohort.code"], subject: cohortId } as const;
  const seenCode = readSeenValues(readField)?.code;
  await saveForm(ctx.state.services.db, {
    readField,
    pageUrl: `/teach/cohorts/${cohortId}/people`,
    async list(db) {
      const stored = (await loadCohort(ctx, db)).join_code;
      // After a double click, the sender has already replaced the code that they saw.
      const isDone = seenCode !== undefined && seenCode !== stored &&
        (await findNewestAudit(db, log))?.actorId === actorIdOf(ctx);
      const typed = isDone ? stored : "Another new code";
      return [{ name: "code", label: "Join code", stored, typed, log }];
    },
    save: (db) => renewJoinCode(db, cohortId, actorIdOf(ctx)),
  });
}

/**
 * Merges the rows that the instructor has ticked.
 *
 * @throws HttpError 422 with the reasons, after all other merges, if some are refused.
 */
async function mergeConfirmedDuplicates(
  ctx: Context<State>,
  cohortId: string,
  readField: (name: string) => string,
): Promise<void> {
  const { db } = ctx.state.services;
  const options = { actorId: actorIdOf(ctx), mayLowerScores: false };
  const errors: string[] = [];
  // A merge changes the rows of a person who is listed three times, so look again after each one.
  const handledFields = new Set<string>();
  for (;;) {
    const duplicate = (await findDuplicatePeople(db, cohortId)).find((each) => {
      const field = nameDuplicateField(each);
      return !handledFields.has(field) && readField(field) === each.second.learnerId;
    });
    if (duplicate === undefined) break;
    handledFields.add(nameDuplicateField(duplicate));
    const { first, second } = duplicate;
    const lowered = await tryCohortChange(async () => {
      const result = await mergeMembers(db, cohortId, [first, second], options);
      if ("error" in result) errors.push(result.error);
    });
    if (lowered === undefined) continue;
    errors.push(
      `${first.name} was not merged, since that would lower a score. To see which, choose ` +
        '"Edit" on their row of the roster, and merge there.',
    );
  }
  if (errors.length > 0) throw new HttpError(422, errors.join(" "));
}

export default define.page<typeof handler>(({ data, state }) => {
  const {
    cohort,
    people,
    asked,
    duplicates,
    expectedCount,
    pageNumber,
    pageCount,
    addedCount,
    isSaved,
    courses,
  } = data;
  const mayChange = state.isInstructor;
  const rosterPath = `/teach/cohorts/${cohort.id}/people`;
  return (
    <Page title={`Roster: ${cohort.name}`}>
      <CohortHeader
        cohort={cohort}
        currentTab="/people"
        role={state.learner!.role}
        otherInstructorNames={state.otherInstructorNames}
      />
      {addedCount !== undefined && (
        <p role="status" class="mt-6 font-medium text-good">
          {addedCount === 1 ? "1 person was added." : `${addedCount} people were added.`}
        </p>
      )}
      {isSaved && <p role="status" class="mt-6 font-medium text-good">Saved.</p>}
      <RosterUpdateNotes notes={data.updateNotes} />
      <JoinCode cohort={cohort} mayChange={mayChange} />
      <section class="mt-12">
        <div class="flex flex-wrap items-end justify-between gap-4">
          <h2 class="text-2xl font-semibold tracking-tight">
            {formatCount(Number(cohort.members), "learner")}
            {expectedCount > 0 && `, ${expectedCount} expected`}
          </h2>
          {mayChange && (
            <div class="flex flex-wrap gap-3">
              {courses.length > 0 && <UpdateRosterButton platform={courses[0].platform} />}
              <ButtonLink href={`${rosterPath}/import`} kind="secondary">
                Import a roster
              </ButtonLink>
              <ButtonLink href={`${rosterPath}/export`} kind="secondary">Export as CSV</ButtonLink>
            </div>
          )}
        </div>
        {duplicates.length > 0 && <DuplicatesForm duplicates={duplicates} />}
        <RosterGrades grades={data.rosterGrades} titles={data.titles} mayWithdraw={mayChange} />
        {people.length === 0 && asked.q === ""
          ? (
            <p class="mt-6 max-w-[50ch] font-serif text-lg text-muted">
              Nobody yet. Give the join code to your learners, or import a roster.
            </p>
          )
          : (
            <>
              <RosterSearch path={rosterPath} asked={asked} />
              <PeopleTable people={people} cohortId={cohort.id} mayChange={mayChange} />
            </>
          )}
        <PageLinks path={rosterPath} kept={asked} pageNumber={pageNumber} pageCount={pageCount} />
      </section>
    </Page>
  );
});

/**
 * Button that adds the participants of the cohort's course on a learning platform to the roster.
 */
function UpdateRosterButton({ platform }: { platform: string }) {
  return (
    <form method="post">
      <Button name="deed" value="course">Update from {platform}</Button>
    </form>
  );
}

function JoinCode({ cohort, mayChange }: { cohort: StoredCohort; mayChange: boolean }) {
  return (
    <section class="mt-8 flex flex-wrap items-center justify-between gap-x-10 gap-y-5 rounded-xl border border-line bg-panel px-6 py-5">
      <div>
        <h2 class="text-sm font-semibold">Join code</h2>
        <p class="mt-1 select-all font-mono text-3xl font-semibold tracking-wider">
          {cohort.join_code}
        </p>
      </div>
      <div class="w-full max-w-[46ch] space-y-2 sm:w-auto sm:flex-1">
        <p class="text-[0.9375rem] text-muted">
          Anyone with this code can join. Read it out, or send the link, which fills it in.
        </p>
        <CopyAddress path={`/account/sign-up?code=${cohort.join_code}`} />
      </div>
      {mayChange && (
        <details>
          <summary class="rounded-md border border-line px-4 py-2 text-[0.9375rem] font-semibold hover:border-muted">
            Create new code
          </summary>
          <form method="post" class="mt-3 max-w-[28ch] space-y-3 text-[0.9375rem]">
            <SeenField values={{ code: cohort.join_code }} />
            <p>Nobody can join any more with {cohort.join_code}. Members stay.</p>
            <Button kind="danger" name="deed" value="code">Create</Button>
          </form>
        </details>
      )}
    </section>
  );
}

function RosterSearch({ path, asked: { q, sort } }: {
  path: string;
  asked: { readonly q: string; readonly sort: string };
}) {
  return (
    <div class="flex flex-wrap items-end justify-between gap-x-6 gap-y-3">
      <PersonSearchForm value={q} kept={{ sort }} />
      <a
        href={createListUrl(path, { q, sort: sort === "" ? LAST_NAME_SORT : "" })}
        class="touch text-[0.9375rem] font-medium text-accent hover:underline"
      >
        {sort === "" ? "Sort by last name" : "Sort by first name"}
      </a>
    </div>
  );
}

function PeopleTable({ people, cohortId, mayChange }: {
  people: readonly Person[];
  cohortId: string;
  mayChange: boolean;
}) {
  if (people.length === 0) return <p class="mt-6 text-muted">Nobody matches.</p>;
  return (
    <table class="mt-5 w-full text-left text-[0.9375rem]">
      <thead class="border-b-2 border-ink text-sm">
        <tr>
          <th scope="col" class="py-2.5 pr-6 font-semibold">Name</th>
          <th scope="col" class="hidden py-2.5 pr-6 font-semibold sm:table-cell">E-mail</th>
          <th scope="col" class="hidden py-2.5 pr-6 font-semibold sm:table-cell">Student number</th>
          <th scope="col" class="hidden py-2.5 pr-6 font-semibold sm:table-cell">Joined</th>
          {mayChange && (
            <th scope="col" class="py-2.5">
              <span class="sr-only">Edit</span>
            </th>
          )}
        </tr>
      </thead>
      <tbody>
        {people.map((person) => (
          <PersonRow
            key={personKey(person)}
            person={person}
            cohortId={cohortId}
            mayChange={mayChange}
          />
        ))}
      </tbody>
    </table>
  );
}

function PersonRow({ person, cohortId, mayChange }: {
  person: Person;
  cohortId: string;
  mayChange: boolean;
}) {
  const { name, studentNumber, member } = person;
  const email = person.email ?? (member?.email && `${member.email} (typed when joining)`);
  const cohortPath = `/teach/cohorts/${cohortId}`;
  const key = personKey(person);
  return (
    <tr id={key} class="border-b border-line align-top">
      <td class="break-words py-2.5 pr-6">
        {member === null ? name : (
          <a
            href={`${cohortPath}/learners/${encodeURIComponent(member.id)}`}
            class="hover:text-accent hover:underline"
          >
            {name}
          </a>
        )}
        {member !== null && member.name !== name && (
          <span class="block text-sm text-muted">{`shown as ${member.name}`}</span>
        )}
        {/* Hidden on phones, which have no room for these columns. */}
        <span class="block text-sm text-muted sm:hidden">
          {[email, studentNumber].filter(Boolean).map((text) => (
            <span key={text} class="block break-all">{text}</span>
          ))}
          <JoinedCell {...person} />
        </span>
      </td>
      <td class="hidden break-all py-2.5 pr-6 text-muted sm:table-cell">{email}</td>
      <td class="hidden break-all py-2.5 pr-6 text-muted sm:table-cell">{studentNumber}</td>
      <td class="hidden py-2.5 pr-6 text-muted sm:table-cell">
        <JoinedCell {...person} />
      </td>
      {mayChange && (
        <td class="py-2.5 text-right">
          <a
            href={`${cohortPath}/people/${encodeURIComponent(key)}`}
            aria-label={`Edit ${name}`}
            class="touch font-medium text-accent hover:underline"
          >
            Edit
          </a>
        </td>
      )}
    </tr>
  );
}

function JoinedCell({ member, accountDeletedAt }: Person) {
  if (member !== null) return <Timestamp iso={member.joinedAt} />;
  if (!accountDeletedAt) return <>not yet</>;
  return (
    <>
      deleted their data <Timestamp iso={accountDeletedAt} />
    </>
  );
}
