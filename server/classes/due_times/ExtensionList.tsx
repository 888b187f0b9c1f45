import { Button } from "@/components/Button.tsx";
import type { StoredCohort } from "../cohorts.ts";
import type { ExtensionTable } from "@/server/db/schema.ts";
import { type Extension, learnerDueTime } from "./learner_due_time.ts";
import { formatInTimeZone } from "./zoned_time.ts";
import type { CohortExerciseEntry } from "../load_cohort.ts";
import { compareDueTimes, DueTimeChanges } from "./DueTimeChanges.tsx";
import { describeExtension, type NamedPerson } from "./ExtensionForm.tsx";
import type { ExtensionSums } from "./sum_extensions.ts";
import type { ComponentChildren } from "preact";
import type { ListedExtension } from "./list_extension_page.ts";

/** Lists extensions of a cohort. */
export function ExtensionList(
  { cohort, shownRows, sums, exercises, mayChange, isSaved, isFiltered, children }: {
    cohort: StoredCohort;
    /** One page of extensions, newest first. */
    shownRows: readonly ListedExtension[];
    sums: ExtensionSums;
    exercises: readonly CohortExerciseEntry[];
    mayChange: boolean;
    /** True if the newest extension was just saved. The page then shows its due times. */
    isSaved: boolean;
    /** True if the list is limited to the people who match a search. */
    isFiltered: boolean;
    /** Links to the other pages. */
    children: ComponentChildren;
  },
) {
  return (
    <section>
      <h2 class="text-2xl font-semibold tracking-tight">Extensions</h2>
      {shownRows.length === 0 && (
        <p class="mt-4 text-muted">
          {isFiltered
            ? "Nobody who matches has an extension."
            : "Everybody has the due times of the class."}
        </p>
      )}
      <ul class="mt-5 text-[0.9375rem]">
        {shownRows.map(({ person, extension }, index) => (
          <ExtensionEntry
            key={extension.id}
            cohort={cohort}
            exercises={exercises}
            person={person}
            extension={extension}
            mayChange={mayChange}
            personExtensions={sums.get(person.id) ?? []}
            isOpen={isSaved && index === 0}
          />
        ))}
      </ul>
      {children}
    </section>
  );
}

function ExtensionEntry(
  { cohort, exercises, person, extension, personExtensions, mayChange, isOpen }: {
    cohort: StoredCohort;
    exercises: readonly CohortExerciseEntry[];
    person: NamedPerson;
    extension: ExtensionTable;
    /** All extensions of the person, which add up. */
    personExtensions: readonly Extension[];
    mayChange: boolean;
    /** True if the list of the person's due times is open at first. */
    isOpen: boolean;
  },
) {
  const { id, slug, reason } = extension;
  const exercise = exercises.find((each) => each.slug === slug);
  const dueAt = exercise && learnerDueTime(exercise, cohort.time_zone, personExtensions);
  return (
    <li class="flex items-start gap-4 border-t border-line py-3">
      <div class="min-w-0 flex-1">
        <p class="break-words font-semibold">
          {person.hasJoined
            ? (
              <a
                href={`/teach/cohorts/${cohort.id}/learners/${encodeURIComponent(person.id)}`}
                class="hover:text-accent"
              >
                {person.name}
              </a>
            )
            : `${person.name} (not joined yet)`}{" "}
          <span class="text-sm font-normal text-muted">{person.identifier}</span>
        </p>
        <p>
          {`${exercise?.title ?? (slug || "All exercises")}: `}
          {describeExtension(extension, cohort.time_zone)}
          {dueAt && dueAt !== extension.due_at &&
            `, ${extension.due_at === null ? "until" : "but extended to"} ${
              formatInTimeZone(dueAt, cohort.time_zone)
            }`}
        </p>
        <p class="whitespace-pre-line break-words text-muted">{reason}</p>
        {slug === "" && (
          <OwnDueTimes
            cohort={cohort}
            exercises={exercises}
            extensions={personExtensions}
            isOpen={isOpen}
          />
        )}
      </div>
      {mayChange && (
        <form method="post">
          <Button
            kind="secondary"
            name="remove"
            value={id}
            aria-label={`Remove the extension of ${person.name}`}
          >
            Remove
          </Button>
        </form>
      )}
    </li>
  );
}

/** A person's due times, where they differ from those of the cohort. */
function OwnDueTimes({ cohort, exercises, extensions, isOpen }: {
  cohort: StoredCohort;
  exercises: readonly CohortExerciseEntry[];
  extensions: readonly Extension[];
  isOpen: boolean;
}) {
  const extensionChange = { before: [], after: extensions };
  return (
    <details open={isOpen} class="mt-1">
      <summary class="font-medium text-accent">Due times</summary>
      <DueTimeChanges changes={compareDueTimes(exercises, cohort.time_zone, extensionChange)} />
    </details>
  );
}
