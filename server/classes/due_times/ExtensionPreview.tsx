import type { StoredCohort } from "../cohorts.ts";
import type { ExtensionTable } from "@/server/db/schema.ts";
import type { Extension } from "./learner_due_time.ts";
import type { CohortExerciseEntry } from "../load_cohort.ts";
import { compareDueTimes, DueTimeChanges } from "./DueTimeChanges.tsx";
import type { NamedPerson } from "./ExtensionForm.tsx";
import { isExtensionOfPerson } from "./ExtensionList.tsx";

/** Shows the due times that an extension would give to some people. */
export function ExtensionPreview({ preview, people, cohort, extensions, exercises }: {
  preview: Extension;
  people: readonly NamedPerson[];
  cohort: StoredCohort;
  extensions: readonly ExtensionTable[];
  exercises: readonly CohortExerciseEntry[];
}) {
  const changes = people.map((person) => {
    const currentExtensions = extensions.filter((extension) =>
      isExtensionOfPerson(extension, person)
    );
    // A new extension replaces the person's earlier one for the same exercise, or for all exercises.
    const newExtensions = [
      ...currentExtensions.filter(({ slug }) => slug !== preview.slug),
      preview,
    ];
    const dueTimeChanges = compareDueTimes(exercises, cohort.time_zone, {
      before: currentExtensions,
      after: newExtensions,
    });
    return { name: person.name, due: dueTimeChanges };
  });
  const groups = Map.groupBy(changes, ({ due }) => JSON.stringify(due)).values().toArray();
  return (
    <section
      id="new-due-times"
      class="mt-6 scroll-mt-20 rounded-xl border border-line bg-panel p-5"
    >
      <h3 class="font-semibold">{`New due times (${cohort.time_zone}), not saved yet`}</h3>
      {groups.map((group) => (
        <div key={group[0].name} class="mt-3">
          <p class="break-words text-[0.9375rem]">{group.map(({ name }) => name).join(", ")}</p>
          <DueTimeChanges changes={group[0].due} />
        </div>
      ))}
    </section>
  );
}
