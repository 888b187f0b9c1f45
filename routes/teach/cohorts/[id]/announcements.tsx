import { type Context, HttpError, page } from "fresh";
import { Button } from "@/components/Button.tsx";
import { SelectField } from "@/components/Field.tsx";
import { LinkedText } from "@/components/LinkedText.tsx";
import { Page } from "@/components/Page.tsx";
import { CohortHeader } from "@/server/classes/CohortHeader.tsx";
import { writeToAllUrl } from "@/server/classes/actions/action_url.ts";
import {
  countRecipients,
  findBookmarkedGroup,
  readSectionMembers,
  SECTION_PREFIX,
  TO_EVERYBODY,
  toAudience,
} from "@/server/classes/announcement_recipients.ts";
import {
  type AnnouncementAudience,
  countAnnouncement,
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
  AnnouncementFields,
  findMessageError,
  type MessageDraft,
  readMessageDraft,
} from "@/server/classes/AnnouncementFields.tsx";
import { createListUrl } from "@/server/http/list_url.ts";
import { abridgeNames } from "@/server/people/abridge_names.ts";
import { hasRandomName, storeStaffName } from "@/server/learners/StaffNameField.tsx";
import type { State } from "@/server/site/state.ts";
import { define } from "@/server/site/define.ts";

interface AnnouncementDraft extends MessageDraft {
  readonly to: string;
}

export const handler = define.handlers({
  /** Shows the announcements. `?section=` or `?to=` selects the recipients. */
  async GET(ctx) {
    const { searchParams } = ctx.url;
    const section = searchParams.get("section");
    const to = searchParams.get("to") ?? (section ? SECTION_PREFIX + section : TO_EVERYBODY);
    const draft = { to, title: "", text: "" };
    const data = await loadAnnouncementsPage(ctx, draft, searchParams.has("sent"));
    const group = findBookmarkedGroup(to, data.exercises.map(({ slug }) => slug));
    if (group) return ctx.redirect(writeToAllUrl(data.cohort.id, group));
    return page(data);
  },

  /** Sends an announcement, or deletes one. */
  async POST(ctx) {
    const { id } = await loadCohort(ctx);
    const { db } = ctx.state.services;
    const readField = await createFieldReader(ctx.req);
    const section = ctx.url.searchParams.get("section") ?? "";
    const pageUrl = createListUrl(`/teach/cohorts/${id}/announcements`, { section });
    if (readField("remove") !== "") {
      const removed = (await listAnnouncements(db, id)).find(({ id }) =>
        id === readField("remove")
      );
      if (removed !== undefined && !mayRemove(ctx.state, removed)) {
        throw new HttpError(403, "Only its author or an instructor can delete an announcement.");
      }
      await removeAnnouncement(db, id, readField("remove"), actorIdOf(ctx));
      return ctx.redirect(pageUrl, 303);
    }
    const draft = { to: readField("to"), ...readMessageDraft(readField) };
    const announcementOrError = await readAnnouncement(ctx, id, draft);
    if (typeof announcementOrError === "string") {
      return page(await loadAnnouncementsPage(ctx, { ...draft, error: announcementOrError }), {
        status: 422,
      });
    }
    await countAnnouncement(ctx.state.services, id, actorIdOf(ctx));
    const error = await storeStaffName(ctx, readField);
    if (error !== undefined) {
      return page(await loadAnnouncementsPage(ctx, { ...draft, error }), { status: 422 });
    }
    await sendAnnouncement(db, id, announcementOrError, actorIdOf(ctx));
    return ctx.redirect(`${pageUrl}${section ? "&" : "?"}sent`, 303);
  },
});

/** Returns the announcement to send, or an error message. */
async function readAnnouncement(
  ctx: Context<State>,
  cohortId: string,
  { to, title, text }: AnnouncementDraft,
): Promise<NewAnnouncement | string> {
  const error = findMessageError({ title, text });
  if (error !== undefined) return error;
  const announcement = { ...toAudience(to), title, text };
  // An announcement to everybody may have no recipients yet: learners who join later get it, too.
  if (to === TO_EVERYBODY) return announcement;
  const learnerIds = (await readSectionMembers(ctx.state.services.db, cohortId)).get(to) ?? [];
  if (learnerIds.length > 0) return { ...announcement, learnerIds };
  return "Nobody is in this group right now, so nobody would get it: choose other learners.";
}

async function loadAnnouncementsPage(
  ctx: Context<State>,
  draft: AnnouncementDraft,
  isSent = false,
) {
  const { db, sendsMail } = ctx.state.services;
  const cohort = await loadCohort(ctx);
  const exercises = await listCohortExerciseEntries(ctx, cohort.id);
  const counts = await countRecipients(db, cohort.id);
  const announcements = await listAnnouncements(db, cohort.id);
  return {
    cohort,
    exercises,
    counts,
    announcements,
    draft,
    isSent,
    sendsMail,
    isUnnamed: await hasRandomName(ctx),
  };
}

export default define.page<typeof handler>(({ data, state }) => {
  const { cohort, exercises, announcements, isSent } = data;
  return (
    <Page title={`Announcements: ${cohort.name}`}>
      <CohortHeader
        cohort={cohort}
        currentTab="/announcements"
        role={state.learner!.role}
      />
      {isSent && <p role="status" class="mt-6 font-medium text-good">Sent.</p>}
      <div class="mt-8 grid grid-cols-1 gap-x-16 gap-y-12 lg:grid-cols-2">
        <section>
          <h2 class="text-2xl font-semibold tracking-tight">New announcement</h2>
          <p class="mt-2 text-[0.9375rem] text-muted">
            Learners who join later get it only if it is for everybody. To write to any other group,
            tick names under{" "}
            <a href={`/teach/cohorts/${cohort.id}/people`} class="text-accent underline">
              People
            </a>.
          </p>
          <form method="post" class="mt-5 grid grid-cols-1 gap-5">
            <RecipientsField to={data.draft.to} counts={data.counts} />
            <AnnouncementFields {...data} />
          </form>
        </section>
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
                mayRemove={mayRemove(state, announcement)}
              />
            ))}
          </ul>
        </section>
      </div>
    </Page>
  );
});

/** Assistants may delete only their own announcements. */
function mayRemove(state: State, { author_id }: StoredAnnouncement): boolean {
  return state.isInstructor || author_id === state.learner!.id;
}

/** Offers the cohort and its sections. */
function RecipientsField({ to, counts }: { to: string; counts: ReadonlyMap<string, number> }) {
  return (
    <SelectField label="To" name="to">
      {/* A link to a group that is gone must not select everybody. */}
      {!counts.has(to) && <option value={to} selected>Nobody is in this group now (0)</option>}
      {[...counts].map(([value, count]) => (
        <option key={value} value={value} selected={value === to}>
          {`${describeAudience(toAudience(value), [])} (${count})`}
        </option>
      ))}
    </SelectField>
  );
}

/** Only stored announcements have the audience "stuck". */
function describeAudience(
  { audience, slug, mistake, section }: AnnouncementAudience,
  exercises: readonly CohortExerciseEntry[],
): string {
  if (audience === "all") return "Everybody";
  if (audience === "chosen") return section ? `Section “${section}”` : "Chosen people";
  if (slug === null) return "Everybody who needs help";
  const title = exercises.find((exercise) => exercise.slug === slug)?.title ?? slug;
  return mistake
    ? `Everybody whose program for “${title}” ${mistake}`
    : `Needs help with “${title}”`;
}

function Announcement({ announcement, exercises, timeZone, mayRemove }: {
  announcement: StoredAnnouncement;
  exercises: readonly CohortExerciseEntry[];
  timeZone: string;
  mayRemove: boolean;
}) {
  const { id, title, text, author, created_at, learners, readers, names } = announcement;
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
          {names.length > 0 && (
            <p class="break-words text-sm text-muted">To {abridgeNames(names)}</p>
          )}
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
