import { page } from "fresh";
import { FormError } from "@/components/Alert.tsx";
import { Button } from "@/components/Button.tsx";
import { TextField } from "@/components/Field.tsx";
import { Page } from "@/components/Page.tsx";
import { Timestamp } from "@/components/Timestamp.tsx";
import { CohortHeader } from "@/server/classes/CohortHeader.tsx";
import { loadCohort } from "@/server/classes/load_cohort.ts";
import { isAmong } from "@/server/db/is_among.ts";
import { type CellChange, findRestoreObstacle, selectChanges } from "@/server/lti/cell_changes.ts";
import { formatValue, nameColumn, REASON_TEXTS } from "@/server/lti/cell_groups.ts";
import { listCourses } from "@/server/lti/courses.ts";
import { findPeople } from "@/server/people/find_people.ts";
import { rosterName } from "@/server/people/roster_names.ts";
import { define } from "@/server/site/define.ts";

const PAGE_SIZE = 100;
const SEARCH_LENGTH_MAX = 200;

export const handler = define.handlers({
  async GET(ctx) {
    const cohort = await loadCohort(ctx);
    const { db, grading } = ctx.state.services;
    const { course: courseId, before, name = "" } = Object.fromEntries(ctx.url.searchParams);
    const courses = await listCourses(db, cohort.id);
    const course = courses.find(({ id }) => id === courseId) ?? courses.at(0);
    const search = name.trim().slice(0, SEARCH_LENGTH_MAX);
    const learnerIds = search === "" ? [] : await findPeople(db, search, [cohort.id]);
    const changes = await selectChanges(db, course?.id ?? "")
      .innerJoin("learners", "learners.id", "cell_changes.learner_id")
      .leftJoin("learners as staff", "staff.id", "cell_changes.decided_by")
      .select([rosterName([cohort.id]).as("name"), "staff.name as staffName"])
      .$if(search !== "", (query) => query.where(isAmong(db, "learners.id", learnerIds)))
      .$if(before !== undefined, (query) => query.where("cell_changes.id", "<", before))
      .limit(PAGE_SIZE + 1)
      .execute();
    const titles = new Map((await grading.exercises()).map(({ slug, title }) => [slug, title]));
    return page({ cohort, course, search, changes, titles });
  },
});

export default define.page<typeof handler>(({ data, state, url }) => {
  const { cohort, course, search, changes, titles } = data;
  const older = new URLSearchParams(url.search);
  older.delete("refused");
  older.set("before", changes[PAGE_SIZE - 1]?.id ?? "");
  return (
    <Page title={`Gradebook changes of ${cohort.name}`}>
      <CohortHeader
        cohort={cohort}
        title="Gradebook changes"
        currentTab="/exports"
        role={state.learner!.role}
      />
      <div class="mt-8 max-w-3xl break-words text-[0.9375rem]">
        <p class="text-muted">
          What Truthlab has sent to{" "}
          {course?.title ?? "a gradebook"}, newest first and out of 100. If you put an earlier value
          back, it stays until you decide otherwise.
        </p>
        <form class="mt-4 flex items-end gap-3">
          <input type="hidden" name="course" value={course?.id} />
          <TextField label="Student" name="name" value={search} maxLength={SEARCH_LENGTH_MAX} />
          <Button kind="secondary">Search</Button>
        </form>
        {url.searchParams.has("refused") && (
          <FormError class="mt-6">
            Nothing was saved: select at least one value that can still be put back.
          </FormError>
        )}
        {changes.length === 0 && <p class="mt-6">No changes found.</p>}
        <form method="post" action={`/teach/cohorts/${cohort.id}/exports`} class="mt-6">
          <input type="hidden" name="course" value={course?.id} />
          <input type="hidden" name="list" value={`?${url.searchParams}`} />
          <ul class="divide-y divide-line border-t border-line empty:hidden">
            {changes.slice(0, PAGE_SIZE).map((change) => (
              <Change key={change.id} change={change} title={titles.get(change.slug)} />
            ))}
          </ul>
          <div class="sticky bottom-0 flex items-center justify-between gap-3 border-t border-line bg-paper py-3 empty:hidden">
            {changes.length > 0 && cohort.archived_at === null && (
              <Button kind="secondary" name="deed" value="restore">Put earlier values back</Button>
            )}
            {changes.length > PAGE_SIZE && <a href={`?${older}`} class="underline">Older</a>}
          </div>
        </form>
      </div>
    </Page>
  );
});

function Change({ change, title = change.slug }: {
  change: CellChange & { readonly name: string; readonly staffName: string | null };
  title: string | undefined;
}) {
  const obstacle = findRestoreObstacle(change);
  const isUnconfirmed = change.is_in_doubt === 1 && change.tried_score === change.new_score;
  const after = change.reason === "lost"
    ? ""
    : `Sent: ${formatValue(change.new_score)}${isUnconfirmed ? ", not confirmed yet" : ""}.`;
  const oldValue = formatValue(change.old_score, change.old_feedback);
  const before = change.was_read === 1 ? oldValue : `unknown (last known: ${oldValue})`;
  return (
    <li>
      <label class="flex gap-3 py-2.5">
        <input
          type="checkbox"
          name={`change-${change.id}`}
          disabled={obstacle !== undefined}
          class="mt-1 h-4 w-4 shrink-0 scroll-mb-32"
        />
        <span class="min-w-0">
          <bdi class="font-semibold">{change.name}</bdi>, {nameColumn(change, title)}
          <span class="block tabular-nums">
            {`Before: ${before}. ${after}`}
          </span>
          <span class="block text-sm text-muted">
            <Timestamp iso={change.created_at} />. {REASON_TEXTS[change.reason]}.{" "}
            {change.decided_by !== null && `Decided by ${change.staffName ?? "former staff"}. `}
            {obstacle}
          </span>
        </span>
      </label>
    </li>
  );
}
