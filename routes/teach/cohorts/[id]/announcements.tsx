import { type Context, page } from "fresh";
import { Button } from "@/components/Button.tsx";
import { CohortHeader } from "@/components/CohortHeader.tsx";
import { SelectField, TextField } from "@/components/Field.tsx";
import { LinkedText } from "@/components/LinkedText.tsx";
import { Page } from "@/components/Page.tsx";
import {
  type AnnouncementAudience,
  listAnnouncementRecipients,
  listAnnouncements,
  type NewAnnouncement,
  removeAnnouncement,
  sendAnnouncement,
  type StoredAnnouncement,
} from "@/server/classes/announcements.ts";
import { formatInTimeZone } from "@/server/classes/due_times/zoned_time.ts";
import {
  actorIdOf,
  type CohortExerciseEntry,
  createFieldReader,
  listCohortExerciseEntries,
  loadCohort,
} from "@/server/classes/load_cohort.ts";
import {
  hasRandomName,
  STAFF_NAME_FIELD,
  StaffNameField,
  storeStaffName,
} from "@/server/learners/StaffNameField.tsx";
import type { State } from "@/server/site/state.ts";
import { define } from "@/server/site/define.ts";

const TITLE_LENGTH_MAX = 120;
const TEXT_LENGTH_MAX = 5_000;
/**
 * Value of the field `to` for announcements to everybody. For the learners who are stuck, it is
 * `TO_STUCK_LEARNERS`, or the slug of the exercise in which they are stuck.
 */
const TO_EVERYBODY = "";
const TO_STUCK_LEARNERS = "stuck";

interface AnnouncementDraft {
  readonly to: string;
  readonly title: string;
  readonly text: string;
  /** The author's name, if the form asked for it. */
  readonly signature?: string;
  readonly error?: string;
}

export const handler = define.handlers({
  /** Shows the announcements. `?to=SLUG` selects the learners who are stuck in this exercise. */
  async GET(ctx) {
    const { searchParams } = ctx.url;
    const draft = { to: searchParams.get("to") ?? TO_EVERYBODY, title: "", text: "" };
    return page(await loadAnnouncementsPage(ctx, draft, searchParams.has("sent")));
  },

  /** Sends an announcement, or deletes one. */
  async POST(ctx) {
    const { id } = await loadCohort(ctx);
    const { db } = ctx.state.services;
    const readField = await createFieldReader(ctx.req);
    const announcementsPath = `/teach/cohorts/${id}/announcements`;
    if (readField("remove") !== "") {
      await removeAnnouncement(db, id, readField("remove"), actorIdOf(ctx));
      return ctx.redirect(announcementsPath, 303);
    }
    const draft = {
      to: readField("to"),
      title: readField("title"),
      text: readField("text").replaceAll("\r\n", "\n"),
      signature: readField(STAFF_NAME_FIELD),
    };
    const announcementOrError = await readAnnouncement(ctx, id, draft);
    if (typeof announcementOrError === "string") {
      return page(await loadAnnouncementsPage(ctx, { ...draft, error: announcementOrError }), {
        status: 422,
      });
    }
    const error = await storeStaffName(ctx, readField);
    if (error !== undefined) {
      return page(await loadAnnouncementsPage(ctx, { ...draft, error }), { status: 422 });
    }
    await sendAnnouncement(db, id, announcementOrError, actorIdOf(ctx));
    return ctx.redirect(`${announcementsPath}?sent`, 303);
  },
});

/** Returns the announcement to send, or an error message. */
async function readAnnouncement(
  ctx: Context<State>,
  cohortId: string,
  { to, title, text }: AnnouncementDraft,
): Promise<NewAnnouncement | string> {
  if (title === "" || title.length > TITLE_LENGTH_MAX) {
    return `Enter a title of at most ${TITLE_LENGTH_MAX} characters.`;
  }
  if (text === "" || text.length > TEXT_LENGTH_MAX) {
    return `Enter a message of at most ${TEXT_LENGTH_MAX.toLocaleString("en")} characters.`;
  }
  const audience = readAudience(to);
  // An announcement to everybody may have no recipients yet: learners who join later get it, too.
  const reachesNobody = audience.audience === "stuck" &&
    (await listAnnouncementRecipients(ctx.state.services.db, cohortId, audience)).length === 0;
  if (reachesNobody) return "Nobody is stuck there, so nobody would get it: choose other learners.";
  return { ...audience, title, text };
}

function readAudience(to: string): AnnouncementAudience {
  if (to === TO_EVERYBODY) return { audience: "all", slug: null };
  return { audience: "stuck", slug: to === TO_STUCK_LEARNERS ? null : to };
}

async function loadAnnouncementsPage(
  ctx: Context<State>,
  draft: AnnouncementDraft,
  isSent = false,
) {
  const { db, sendsMail } = ctx.state.services;
  const cohort = await loadCohort(ctx);
  const exercises = await listCohortExerciseEntries(ctx, cohort.id);
  const groups = await Promise.all(
    [TO_EVERYBODY, TO_STUCK_LEARNERS, ...exercises.map(({ slug }) => slug)].map(async (to) => ({
      to,
      count: (await listAnnouncementRecipients(db, cohort.id, readAudience(to))).length,
    })),
  );
  const announcements = await listAnnouncements(db, cohort.id);
  return {
    cohort,
    exercises,
    groups,
    announcements,
    draft,
    isSent,
    sendsMail,
    isUnnamed: await hasRandomName(ctx),
  };
}

export default define.page<typeof handler>(({ data, state }) => {
  const { cohort, exercises, groups, announcements, draft, isSent, sendsMail, isUnnamed } = data;
  return (
    <Page title={`Announcements: ${cohort.name}`}>
      <CohortHeader
        cohort={cohort}
        currentTab="/announcements"
        role={state.learner!.role}
        otherInstructorNames={state.otherInstructorNames}
      />
      {isSent && <p role="status" class="mt-6 font-medium text-good">Sent.</p>}
      <div class="mt-8 grid gap-x-16 gap-y-12 lg:grid-cols-2">
        {state.isInstructor && (
          <AnnouncementForm
            draft={draft}
            groups={groups}
            exercises={exercises}
            sendsMail={sendsMail}
            isUnnamed={isUnnamed}
          />
        )}
        <section>
          <h2 class="text-2xl font-semibold tracking-tight">Sent</h2>
          {announcements.length === 0 && <p class="mt-4 text-muted">Nothing yet.</p>}
          <ul class="mt-5">
            {announcements.map((announcement) => (
              <Announcement
                key={announcement.id}
                announcement={announcement}
                exercises={exercises}
                timeZone={cohort.time_zone}
                mayRemove={state.isInstructor}
              />
            ))}
          </ul>
        </section>
      </div>
    </Page>
  );
});

function AnnouncementForm({ draft, groups, exercises, sendsMail, isUnnamed }: {
  draft: AnnouncementDraft;
  groups: readonly { readonly to: string; readonly count: number }[];
  exercises: readonly CohortExerciseEntry[];
  sendsMail: boolean;
  /** True if the author still has a random name, so the form must ask for a real one. */
  isUnnamed: boolean;
}) {
  const errorId = draft.error === undefined ? undefined : "announcement-error";
  return (
    <section>
      <h2 class="text-2xl font-semibold tracking-tight">New announcement</h2>
      <p class="mt-2 text-[0.9375rem] text-muted">
        {sendsMail
          ? "Learners see it on this site, and get it by e-mail."
          : "Learners see it on this site. The site sends no e-mail."}{" "}
        If it is for everybody, learners who join later get it too.
      </p>
      <form method="post" aria-describedby={errorId} class="mt-5 grid gap-5">
        <SelectField label="To" name="to">
          {groups.map(({ to, count }) => (
            <option key={to} value={to} selected={to === draft.to}>
              {`${describeAudience(readAudience(to), exercises)} (${count})`}
            </option>
          ))}
        </SelectField>
        <TextField
          label="Title"
          name="title"
          required
          maxLength={TITLE_LENGTH_MAX}
          value={draft.title}
        />
        <label class="text-sm font-semibold">
          Text
          <textarea
            name="text"
            rows={8}
            required
            maxLength={TEXT_LENGTH_MAX}
            class="mt-1.5 block w-full rounded-md border border-muted bg-panel px-3 py-2 text-[0.9375rem] font-normal"
          >
            {draft.text}
          </textarea>
        </label>
        {isUnnamed && <StaffNameField value={draft.signature} />}
        {draft.error !== undefined && (
          <p id={errorId} role="alert" class="font-medium text-bad">{draft.error}</p>
        )}
        <div>
          <Button>Send</Button>
        </div>
      </form>
    </section>
  );
}

function describeAudience(
  { audience, slug }: AnnouncementAudience,
  exercises: readonly CohortExerciseEntry[],
): string {
  if (audience === "all") return "Everybody";
  if (slug === null) return "Everybody who is stuck";
  const title = exercises.find((exercise) => exercise.slug === slug)?.title ?? slug;
  return `Stuck in “${title}”`;
}

function Announcement({ announcement, exercises, timeZone, mayRemove }: {
  announcement: StoredAnnouncement;
  exercises: readonly CohortExerciseEntry[];
  timeZone: string;
  mayRemove: boolean;
}) {
  const { id, title, text, author, created_at, learners, readers } = announcement;
  return (
    <li class="border-t border-line py-4">
      <div class="flex items-start gap-4">
        <div class="min-w-0 flex-1">
          <h3 class="break-words font-semibold">{title}</h3>
          <p class="text-sm text-muted">
            {`${describeAudience(announcement, exercises)}, ${
              formatInTimeZone(created_at, timeZone)
            }`}
            {author !== null && `, by ${author}`}
            {`. Read by ${readers} of ${learners}.`}
          </p>
        </div>
        {mayRemove && (
          <form method="post">
            <Button kind="secondary" name="remove" value={id} aria-label={`Delete ${title}`}>
              Delete
            </Button>
          </form>
        )}
      </div>
      <div class="mt-2 text-[0.9375rem]">
        <LinkedText text={text} />
      </div>
    </li>
  );
}
