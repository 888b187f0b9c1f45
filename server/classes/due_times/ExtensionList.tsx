import { Button } from "@/components/Button.tsx";
import type { RequestContext } from "@/server/learners/request_context.ts";
import { learnerUrl } from "../actions/action_url.ts";
import type { CohortExerciseEntry } from "../load_cohort.ts";
import { describeAbsence, findIdentifier } from "../roster/list_people.ts";
import { compareDueTimes, DueTimeChanges } from "./DueTimeChanges.tsx";
import { describeExtension } from "./ExtensionForm.tsx";
import { mayRemoveExtension } from "./extensions.ts";
import type { ListedExtension } from "./list_extension_page.ts";
import type { Schedule } from "./schedule.ts";
import { formatInTimeZone } from "./zoned_time.ts";

interface ListProps {
  readonly schedule: Schedule;
  readonly exercises: readonly CohortExerciseEntry[];
  readonly rights: RequestContext["state"];
  /** Target of "Remove". Default: the current page. */
  readonly removeUrl?: string;
  readonly showsNames: boolean;
}

/** Lists extensions and excuses. */
export function ExtensionList(
  { rows, ...props }: ListProps & { rows: readonly ListedExtension[] },
) {
  return (
    <ul class="mt-5 text-[0.9375rem]">
      {rows.map((row) => <ExtensionEntry key={row.extension.id} {...row} {...props} />)}
    </ul>
  );
}

function ExtensionEntry(props: ListProps & ListedExtension) {
  const { person, extension, schedule, exercises, rights, removeUrl, showsNames } = props;
  const { id, cohort_id, slug, reason, is_excuse } = extension;
  const title = exercises.find((each) => each.slug === slug)?.title ?? (slug || "All exercises");
  const mayRemove = mayRemoveExtension(rights, extension);
  const dueAt = schedule.isExcused(person.id, slug) ? null : schedule.dueTimeOf(person.id, slug);
  return (
    <li class="flex items-start gap-4 border-t border-line py-3">
      <div class="min-w-0 flex-1">
        {showsNames && (
          <p class="break-words font-semibold">
            {person.member === null
              ? (
                <>
                  <bdi>{person.name}</bdi> ({describeAbsence(person)})
                </>
              )
              : (
                <a href={learnerUrl(cohort_id, person.id, slug)} class="hover:text-accent">
                  <bdi>{person.name}</bdi>
                </a>
              )}{" "}
            <span class="text-sm font-normal text-muted">
              {[findIdentifier(person), person.section].filter(Boolean).join(", ")}
            </span>
          </p>
        )}
        <p>
          {`${title}: ${is_excuse ? "Excused" : describeExtension(extension, schedule.timeZone)}`}
          {dueAt && dueAt !== extension.due_at &&
            `, ${extension.due_at === null ? "until" : "but extended to"} ${
              formatInTimeZone(dueAt, schedule.timeZone)
            }`}
        </p>
        <p class="whitespace-pre-line break-words text-muted">{reason}</p>
        {slug === "" && <OwnDueTimes {...props} />}
        {mayRemove && <RemoveTogether {...props} />}
      </div>
      {mayRemove && (
        <form method="post" action={removeUrl}>
          <Button
            kind="secondary"
            name="remove"
            value={id}
            aria-label={`Remove the ${
              is_excuse ? "excuse" : "extension"
            } of ${person.name}: ${title}`}
          >
            Remove
          </Button>
        </form>
      )}
    </li>
  );
}

function RemoveTogether({ extension: { id, is_excuse }, actionSize = 1 }: ListedExtension) {
  if (actionSize === 1) return null;
  const amount = `${actionSize} ${is_excuse ? "excuses" : "extensions"}`;
  return (
    <details class="mt-1">
      <summary class="font-medium text-accent">{`Undo the ${amount} given together`}</summary>
      <form method="post" class="mt-2">
        <input type="hidden" name="together" value="yes" />
        <Button kind="secondary" name="remove" value={id}>{`Remove all ${amount}`}</Button>
      </form>
    </details>
  );
}

/** A person's due times, where they differ from those of their section. */
function OwnDueTimes({ person: { id }, schedule, exercises }: ListProps & ListedExtension) {
  const { sectionDueTime, sectionOf, dueTimeOf, isExcused, timeZone } = schedule;
  const changes = compareDueTimes(
    exercises.filter(({ slug }) => !isExcused(id, slug)),
    (slug) => [sectionDueTime(sectionOf(id), slug), dueTimeOf(id, slug)],
  );
  return (
    <details class="mt-1">
      <summary class="font-medium text-accent">Due times</summary>
      <DueTimeChanges changes={changes} timeZone={timeZone} />
    </details>
  );
}
