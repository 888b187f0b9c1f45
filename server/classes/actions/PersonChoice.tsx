import { FormError } from "@/components/Alert.tsx";
import type { ListedPerson } from "../grades/matching_people.ts";
import { describeAbsence, findIdentifier } from "../roster/list_people.ts";
import { countPeople } from "./ActionResult.tsx";

const PEOPLE_SHOWN_MAX = 500;

/** Shows a checkbox for each selected person, or for `others` if the selection is empty. */
export function PersonChoice({ chosen, others, error }: {
  chosen: readonly ListedPerson[];
  others: readonly ListedPerson[];
  error: string | undefined;
}) {
  const hasChoice = chosen.length > 0;
  const people = hasChoice ? chosen : others;
  const moreCount = people.length - PEOPLE_SHOWN_MAX;
  return (
    <fieldset aria-describedby={error && "learners-error"} class="min-w-0">
      <legend class="text-sm font-semibold">
        {hasChoice ? countPeople(chosen.length) : "Tick at least one person"}
      </legend>
      <ul class="mt-1.5 max-h-48 overflow-y-auto rounded-md border border-muted bg-panel px-3 py-1.5 text-[0.9375rem]">
        {people.slice(0, PEOPLE_SHOWN_MAX).map((person) => (
          <li key={person.id}>
            <label class="flex min-h-[2rem] items-center gap-2.5">
              <input
                type="checkbox"
                name={`learner-${person.id}`}
                checked={hasChoice}
                class="h-4 w-4 shrink-0"
              />
              <span class="min-w-0 break-words py-1">
                <bdi>{person.name}</bdi>{" "}
                <span class="text-sm text-muted">
                  {[
                    findIdentifier(person),
                    person.section,
                    !person.member && describeAbsence(person),
                  ]
                    .filter(Boolean).join(", ")}
                </span>
              </span>
            </label>
          </li>
        ))}
      </ul>
      {chosen.slice(PEOPLE_SHOWN_MAX).map(({ id }) => (
        <input key={id} type="hidden" name={`learner-${id}`} value="on" />
      ))}
      {moreCount > 0 && (
        <p class="mt-1.5 text-sm text-muted">
          {`And ${moreCount.toLocaleString("en")} more. To choose among them, start from “People”.`}
        </p>
      )}
      {error && <FormError id="learners-error" class="mt-1.5">{error}</FormError>}
    </fieldset>
  );
}
