import { type Context, HttpError, page } from "fresh";
import type { ComponentChildren } from "preact";
import { formatCount } from "@/lib/format_count.ts";
import { ActionResult } from "@/server/classes/actions/ActionResult.tsx";
import { renewJoinCode } from "@/server/classes/cohorts.ts";
import { MatrixPage, readMatrixPage } from "@/server/classes/grades/MatrixPage.tsx";
import { describeWaiting, listOpenClaims } from "@/server/classes/roster/open_claims.ts";
import { listRemovedPeople } from "@/server/classes/roster/list_removed_people.ts";
import { readmit } from "@/server/classes/roster/removals.ts";
import { RemovedPeople } from "@/server/classes/roster/RemovedPeople.tsx";
import { listCourses } from "@/server/lti/courses.ts";
import { readRosterUpdateNotes, RosterUpdateNotes } from "@/server/lti/RosterUpdateNotes.tsx";
import { actorIdOf, createFieldReader, loadCohort } from "@/server/classes/load_cohort.ts";
import { define } from "@/server/site/define.ts";
import { importParticipants } from "@/server/lti/import_participants.ts";
import type { State } from "@/server/site/state.ts";
import { listRosterGrades, withdrawRosterGrade } from "@/server/classes/grades/roster_grades.ts";
import { RosterGrades } from "@/server/classes/grades/RosterGrades.tsx";
import { findNewestAudit } from "@/server/audit/audit.ts";
import { type FieldReader, readSeenValues } from "@/server/forms/posted_form.ts";
import { saveForm } from "@/server/forms/save_form.ts";

const GRADE_GONE_MESSAGE = "Nothing was changed: this grade was already withdrawn, or its " +
  "learner has returned. Reload the list, and look at the learner's page.";
const ARCHIVED_MESSAGE = "This class is archived. To readmit somebody, restore it first.";

export const handler = define.handlers({
  async GET(ctx) {
    const cohort = await loadCohort(ctx);
    const { db } = ctx.state.services;
    const courses = await listCourses(db, cohort.id);
    const rosterGrades = await listRosterGrades(db, cohort.id);
    const exercises = rosterGrades.length > 0 ? await ctx.state.services.grading.exercises() : [];
    const list = await readMatrixPage(ctx, cohort);
    return page({
      list,
      claimCount: (await listOpenClaims(db, cohort.id)).length,
      removed: ctx.state.isInstructor ? await listRemovedPeople(db, cohort.id) : [],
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
      case "readmit": {
        if (cohort.archived_at !== null) throw new HttpError(409, ARCHIVED_MESSAGE);
        const member = { cohortId: cohort.id, learnerId: readField("learner") };
        await readmit(db, member, actorIdOf(ctx));
        break;
      }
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

const NOTICE_CLASS = "w-fit text-[0.9375rem] font-medium text-warn underline underline-offset-4";

export default define.page<typeof handler>(({ data, state, url }) => {
  const { claimCount, removed, rosterGrades, titles, updateNotes } = data;
  const [added, mailed] = ["added", "mailed"].map((name) => url.searchParams.get(name) ?? "");
  return (
    <MatrixPage data={data.list} state={state} platform={data.platform}>
      {/^\d{1,5}$/.test(added) && (
        <p role="status" class="mt-4 font-medium text-good">
          {added === "1" ? "1 person was added." : `${added} people were added.`}
        </p>
      )}
      {/^\d{1,5}$/.test(mailed) && (
        <p role="status" class="mt-4 font-medium text-good">
          {`Sending ${formatCount(Number(mailed), "personal link")} by e-mail.`}
        </p>
      )}
      {url.searchParams.has("saved") && (
        <p role="status" class="mt-4 font-medium text-good">Saved.</p>
      )}
      <ActionResult params={url.searchParams} />
      {claimCount > 0 && (
        <p class="mt-2">
          <a
            href={`/teach/cohorts/${data.list.cohort.id}/people/claims`}
            class={`touch ${NOTICE_CLASS}`}
          >
            {describeWaiting(claimCount)}
          </a>
          <span class="text-[0.9375rem] text-muted">
            . Until then, they are listed separately from the roster.
          </span>
        </p>
      )}
      <Notice title="Notes from the course" count={updateNotes.length} isOpen={added !== ""}>
        <RosterUpdateNotes notes={updateNotes} />
      </Notice>
      <Notice title="Removed" count={removed.length}>
        <RemovedPeople people={removed} />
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
      <summary class={NOTICE_CLASS}>
        <h2 class="touch">{`${title} (${count})`}</h2>
      </summary>
      {children}
    </details>
  );
}
