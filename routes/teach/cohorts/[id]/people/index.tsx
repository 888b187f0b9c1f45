import { type Context, HttpError, page } from "fresh";
import type { ComponentChildren } from "preact";
import { toFilterParams } from "@/lib/matrix_view.ts";
import { ActionResult } from "@/server/classes/actions/ActionResult.tsx";
import { renewJoinCode } from "@/server/classes/cohorts.ts";
import { MatrixPage, readMatrixPage } from "@/server/classes/grades/MatrixPage.tsx";
import { findDuplicatePeople } from "@/server/classes/roster/match_members.ts";
import { removeMember } from "@/server/classes/roster/members.ts";
import { mergeMembers } from "@/server/accounts/merge_members.ts";
import { listCourses } from "@/server/lti/courses.ts";
import { readRosterUpdateNotes, RosterUpdateNotes } from "@/server/lti/RosterUpdateNotes.tsx";
import { actorIdOf, createFieldReader, loadCohort } from "@/server/classes/load_cohort.ts";
import { define } from "@/server/site/define.ts";
import { importParticipants } from "@/server/lti/import_participants.ts";
import { DuplicatesForm, nameDuplicateField } from "@/server/classes/roster/DuplicatesForm.tsx";
import type { State } from "@/server/site/state.ts";
import { listRosterGrades, withdrawRosterGrade } from "@/server/classes/grades/roster_grades.ts";
import { tryCohortChange } from "@/server/classes/grades/LoweredScores.tsx";
import { RosterGrades } from "@/server/classes/grades/RosterGrades.tsx";
import { findNewestAudit } from "@/server/audit/audit.ts";
import { type FieldReader, readSeenValues } from "@/server/forms/posted_form.ts";
import { saveForm } from "@/server/forms/save_form.ts";

const GRADE_GONE_MESSAGE = "Nothing was changed: this grade was already withdrawn, or its " +
  "learner has returned. Reload the list, and look at the learner's page.";

export const handler = define.handlers({
  async GET(ctx) {
    const cohort = await loadCohort(ctx);
    const { db } = ctx.state.services;
    const courses = await listCourses(db, cohort.id);
    const rosterGrades = await listRosterGrades(db, cohort.id);
    const exercises = rosterGrades.length > 0 ? await ctx.state.services.grading.exercises() : [];
    const list = await readMatrixPage(ctx, cohort);
    // Finding duplicates is slow in a large cohort, so filtering and sorting do not repeat it.
    const suggestsMerges = ctx.state.isInstructor && toFilterParams(list.view.asked).size === 0;
    return page({
      list,
      duplicates: suggestsMerges ? await findDuplicatePeople(db, cohort.id) : [],
      rosterGrades,
      titles: new Map(exercises.map(({ slug, title }) => [slug, title])),
      platform: courses.find(({ members_url }) => members_url !== null)?.platform,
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
  const seenCode = readSeenValues(readField).code;
  await saveForm(ctx.state.services.db, {
    readField,
    pageUrl: `/teach/cohorts/${cohortId}/people`,
    async list(db) {
      const stored = (await loadCohort(ctx, db)).join_code;
      // After a double click, the sender has already replaced the code that they saw.
      const isDone = seenCode !== stored &&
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
        '"Edit" on their row, and merge there.',
    );
  }
  if (errors.length > 0) throw new HttpError(422, errors.join(" "));
}

export default define.page<typeof handler>(({ data, state, url }) => {
  const { duplicates, rosterGrades, titles, updateNotes } = data;
  const added = url.searchParams.get("added") ?? "";
  return (
    <MatrixPage data={data.list} state={state} platform={data.platform}>
      {/^\d{1,5}$/.test(added) && (
        <p role="status" class="mt-4 font-medium text-good">
          {added === "1" ? "1 person was added." : `${added} people were added.`}
        </p>
      )}
      {url.searchParams.has("saved") && (
        <p role="status" class="mt-4 font-medium text-good">Saved.</p>
      )}
      <ActionResult params={url.searchParams} />
      <Notice title="Notes from the course" count={updateNotes.length} isOpen={added !== ""}>
        <RosterUpdateNotes notes={updateNotes} />
      </Notice>
      <Notice title="Suggested merges" count={duplicates.length} isOpen={added !== ""}>
        <DuplicatesForm duplicates={duplicates} />
      </Notice>
      <Notice title="Kept grades" count={rosterGrades.length}>
        <RosterGrades grades={rosterGrades} titles={titles} mayWithdraw={state.isInstructor} />
      </Notice>
    </MatrixPage>
  );
});

/** Folds something that needs a look into one line, so that the list stays on the first screen. */
function Notice({ title, count, isOpen, children }: {
  title: string;
  count: number;
  isOpen?: boolean;
  children: ComponentChildren;
}) {
  if (count === 0) return null;
  return (
    <details open={isOpen} class="mt-2">
      <summary class="w-fit text-[0.9375rem] font-medium text-warn underline underline-offset-4">
        <h2 class="touch">{`${title} (${count})`}</h2>
      </summary>
      {children}
    </details>
  );
}
