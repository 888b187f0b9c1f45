import { Alert } from "@/components/Alert.tsx";
import { abridgeNames } from "@/server/people/abridge_names.ts";
import type { ListedPerson } from "../grades/matching_people.ts";
import type { CohortExerciseEntry } from "../load_cohort.ts";
import { compareDueTimes, DueTimeChanges } from "./DueTimeChanges.tsx";
import type { Extension } from "./learner_due_time.ts";
import type { Schedule } from "./schedule.ts";

/** Shows the due times that an extension would give to some people. */
export function ExtensionPreview({ added, people, schedule, exercises }: {
  added: Extension;
  people: readonly ListedPerson[];
  schedule: Schedule;
  exercises: readonly CohortExerciseEntry[];
}) {
  const { dueTimeOf, isExcused, timeZone } = schedule;
  const affected = exercises.filter(({ slug }) => added.slug === "" || added.slug === slug);
  const compare = ({ id }: ListedPerson) =>
    compareDueTimes(
      affected.filter(({ slug }) => !isExcused(id, slug)),
      (slug) => [dueTimeOf(id, slug), dueTimeOf(id, slug, added)],
    );
  const groups = [...Map.groupBy(people, (person) => JSON.stringify(compare(person))).values()];
  return (
    <section class="rounded-xl border border-line bg-panel p-5">
      <Alert>
        <h2 class="font-semibold">{`New due times (${timeZone}), not saved yet`}</h2>
      </Alert>
      {groups.map((group) => (
        <div key={group[0].id} class="mt-3">
          <p class="break-words text-[0.9375rem]">{abridgeNames(group.map(({ name }) => name))}</p>
          <DueTimeChanges changes={compare(group[0])} timeZone={timeZone} />
        </div>
      ))}
    </section>
  );
}
